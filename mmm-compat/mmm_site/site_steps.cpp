// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_site/site_steps.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/db/site_statements.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"
#include "lib/node/site_store.h"
#include "lib/tools/copies/steps.h"

#include <algorithm>

namespace mmm::site {

namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

/// Several monitors of the writer, and a closing that waits for locks.
constexpr seconds closing_limit{20};
constexpr minutes promotion_limit{5};
constexpr minutes catch_up_limit{10};
constexpr milliseconds near_enough{300};
constexpr seconds session_ending_limit{3};
/// Failed handshakes count towards max_connect_errors, so there must be few attempts.
constexpr milliseconds between_logins{500};
constexpr seconds between_looks_at_failures{1};

/// A promotion that has failed since `before` was read.
std::optional<model::FailedAction> new_refusal(const ThisSite& site)
{
    const auto& before = site.host.view.status.failures;
    const auto now = cluster::read_cluster_status(cluster::PacemakerTools(), soon());
    for (const auto& failure : now ? now->failures : std::vector<model::FailedAction>()) {
        if (failure.task == "promote" &&
            !std::ranges::contains(before, failure.mark, &model::FailedAction::mark)) {
            return failure;
        }
    }
    return std::nullopt;
}

} // namespace

Result<model::CutOverSituation> observe_cut_over(const ThisSite& site)
{
    const auto& settings = site.settings;
    model::CutOverSituation seen{.source = observe(site, settings.source)};
    seen.hosts = observe_running(site);
    seen.durability = settings.durability;
    if (!seen.source.facts) {
        return seen;
    }
    auto connection = mysql::log_in(settings, settings.source, soon());
    const auto term = connection ? db::read_site_term(*connection) : connection.error();
    const auto is_of_cluster =
        term ? db::has_local_agent(*connection, settings.agent_user) : term.error();
    if (!is_of_cluster) {
        const auto code = is_of_cluster.error().code;
        return refusal(
            cat("could not check the source ",
                settings.source,
                ": ",
                is_of_cluster.error().message,
                code == Errc::timeout || code == Errc::unreachable
                    ? "; type the command again"
                    : "; type the statements of \"mmm_site grants\" on the source"));
    }
    seen.is_of_cluster = *is_of_cluster;
    seen.has_handover = term->is_handover;
    const auto& link = seen.source.facts->link;
    if (link && link->receiver != model::Receiver::stopped && !seen.is_of_cluster) {
        seen.upstream =
            observe(site, model::OutsideSource{link->source_host, link->source_port}.name());
    }
    return seen;
}

Result<> apply_all_of(
    const ThisSite& site, const std::string& origin, const std::string& replica, Deadline deadline)
{
    // A writer that has just become read-only ends all sessions, including this one.
    const auto goal = ask_until(
        Deadline::after(session_ending_limit),
        between_logins,
        [&] { return observe(site, origin); },
        [](const model::HostFacts& seen) { return seen.facts.has_value(); });
    if (!goal.facts) {
        return Error{Errc::unreachable, cat(origin, " does not answer: ", goal.error)};
    }
    const auto has_all = wait_until(deadline, [&]() -> Result<bool> {
        const auto now = observe(site, replica);
        if (!now.facts || !now.facts->link || !now.facts->link->applier_running) {
            return Error{
                Errc::timeout,
                cat(replica, " does not replicate", now.error.empty() ? "" : ": ", now.error)};
        }
        return goal.facts->uses_gtid ? now.facts->executed.covers(goal.facts->executed.of_writers())
                                     : now.facts->link->executed_place >= goal.facts->binlog_place;
    });
    if (!has_all || *has_all) {
        RETURN_IF_ERROR(has_all);
        return {};
    }
    return Error{
        Errc::timeout,
        cat(replica,
            " has not caught up with ",
            origin,
            " in time; check its replication (SHOW SLAVE STATUS), then type the command again")};
}

Result<> catch_up(const ThisSite& site, const std::string& origin, const std::string& replica)
{
    const auto deadline = Deadline::after(catch_up_limit);
    for (;;) {
        const auto moment = Deadline::after(near_enough);
        auto applied = apply_all_of(site, origin, replica, deadline);
        if (!applied || !moment.passed()) {
            return applied;
        }
        if (deadline.passed()) {
            return Error{
                Errc::timeout,
                cat(replica,
                    " cannot catch up with ",
                    origin,
                    " while writes go on; type the command again when there are fewer writes")};
        }
        say(cat("# ", replica, " is catching up"));
    }
}

Result<> ask_to_close(const ThisSite& site, const std::string& writer)
{
    const auto log_in = [&] { return mysql::log_in(site.settings, writer, soon()); };
    auto connection = log_in();
    RETURN_IF_ERROR(connection);
    const auto last = db::read_site_term(*connection);
    RETURN_IF_ERROR(last);
    // Beyond a term that the writer has begun, and not yet written into its data.
    const model::SiteTerm handover{last->number + 2, true};
    const auto asked = db::write_site_term(*connection, handover);
    const auto closed = asked ? wait_until(
                                    Deadline::after(closing_limit),
                                    [&] {
                                        const auto now = observe(site, writer).facts;
                                        return Result(now && now->read_only);
                                    })
                              : asked.error();
    if (closed && *closed) {
        return {};
    }
    // The agent's account can write to a closed server of MariaDB, and must not.
    const auto now = observe(site, writer).facts;
    connection = now && !now->read_only
                     ? log_in()
                     : refusal("the source's writer is read-only, or does not answer");
    const auto taken_back =
        connection ? db::remove_site_term(*connection, handover.number) : connection.error();
    return refusal(
        cat(closed ? cat("the cluster of ",
                         writer,
                         " has not made that host read-only; that cluster must have this cluster "
                         "configured as its source")
                   : closed.error().message,
            taken_back ? "; the source still takes writes"
                       : "; the source may be read-only now: type the command again, or on the "
                         "source: mmm_site reopen"));
}

Result<> forget_hand_back(const ThisSite& site)
{
    return copies::for_each_step(site.host.roles.hosts, [&](const model::Host& host) {
        return cluster::PacemakerTools().delete_permanent_attribute(
            model::attribute_name("hand-back", site.settings.resource), host.name, soon());
    });
}

Result<std::string> open_cluster(const ThisSite& site)
{
    const cluster::PacemakerTools tools;
    if (!model::host_handing_back(site.host.view.configuration, site.settings.resource).empty()) {
        RETURN_IF_ERROR(forget_hand_back(site));
    }
    RETURN_IF_ERROR(tools.set_ticket(site.ticket, true, soon()));
    std::string writer;
    std::optional<model::FailedAction> refused;
    auto next_look = Deadline::after(between_looks_at_failures);
    const auto ended = wait_until(Deadline::after(promotion_limit), [&] {
        writer = open_master(site);
        if (writer.empty() && next_look.passed()) {
            refused = new_refusal(site);
            next_look = Deadline::after(between_looks_at_failures);
        }
        return Result(!writer.empty() || refused.has_value());
    });
    if (!writer.empty()) {
        return writer;
    }
    if (refused) {
        log::failure(tools.set_ticket(site.ticket, false, soon()));
        return refusal(cat(refused->node, " ", refused->reason));
    }
    return refusal(
        cat(ended ? "no host is promoted yet" : ended.error().message,
            "; the cluster has the Pacemaker ticket that allows a writer, and becomes writable "
            "when it can; see mmm_control why"));
}

} // namespace mmm::site
