// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// An old primary outside the cluster does not verify the cluster's certificates when it replicates
// back, because it lacks the CA file.
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/site_statements.h"
#include "lib/model/host/operator_request.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/site_store.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/findings/finding.h"
#include "mmm-compat/mmm_site/site_commands.h"
#include "mmm-compat/mmm_site/site_steps.h"
#include "mmm-compat/mmm_site/site_warnings.h"

#include <algorithm>
#include <cstdlib>

namespace mmm::site {

namespace {

using Closing = model::CutOverPlan::Closing;

constexpr std::chrono::seconds turning_limit{30};
constexpr int most_closings = 5;

/// Sessions end after the closing, too: an administrator's session writes in spite of read_only.
Result<> close_by_statement(const ThisSite& site)
{
    const auto& source = site.settings.source;
    auto server = mysql::connect_host(site.settings, source, Deadline::after(turning_limit));
    RETURN_IF_ERROR(server);
    auto connection = mysql::log_in(site.settings, source, soon());
    RETURN_IF_ERROR(connection);
    auto closed = db::close_foreign_server(*connection);
    for (int tries = 1; !closed && tries < most_closings; ++tries) {
        static_cast<void>((*server)->end_client_sessions());
        connection = mysql::log_in(site.settings, source, soon());
        closed = connection ? db::close_foreign_server(*connection) : connection.error();
    }
    if (!closed) {
        return std::move(closed).error().during(cat("could not make ", source, " read-only"));
    }
    const auto stopped = db::stop_foreign_events(*connection);
    const auto ended = stopped ? (*server)->end_client_sessions() : stopped.error();
    return ended ? Result<>()
                 : refusal(
                       cat(ended.error().message,
                           "; ",
                           source,
                           " has read_only=ON, but its scheduled events or open administrator "
                           "sessions may still write; type the command again (to "
                           "cancel: SET GLOBAL read_only=OFF on the source)"));
}

/// For the history, and for the promotion of whichever master the cluster chooses. An empty text
/// takes the word back.
Result<> tell_masters(
    const ThisSite& site,
    const model::CutOverPlan& plan,
    model::Stored what,
    const std::string& text)
{
    return copies::for_each_step(plan.masters, [&](const std::string& master) {
        return cluster::PacemakerTools().set_private_attribute(
            model::attribute_name(what, site.settings.resource), text, soon(), master);
    });
}

Result<std::string> open_in_place_of_source(const ThisSite& site, const model::CutOverPlan& plan)
{
    const model::Requester who{environment_value("SUDO_USER", "root"), site.host.name};
    const auto request =
        model::MoveRequest{cat(who.user, " by mmm_site on ", who.node), wall_clock_ms()};
    const bool is_forced = plan.closing == Closing::unknown;
    auto told = tell_masters(site, plan, "request", to_text(request));
    if (told && is_forced) {
        told =
            tell_masters(site, plan, "accept-loss", to_text(model::accept_loss(who, wall_clock())));
    }
    auto writer = told ? open_cluster(site) : told.error();
    if (is_forced) { // a later promotion must not find the word
        log::failure(tell_masters(site, plan, "accept-loss", ""));
    }
    return writer;
}

/// By file and position a host that still fetched from the source would get this cluster's writes
/// from there, and lose its place.
Result<> point_source_at(const ThisSite& site, const model::WriterRecord& term, bool uses_gtid)
{
    const auto& settings = site.settings;
    const auto own = mysql::host_address(settings, term.writer);
    const auto former = own ? mysql::host_address(settings, settings.source) : own.error();
    const auto may_follow_it = [&](const model::HostFacts& host) {
        if (!host.facts) {
            return !uses_gtid;
        }
        const auto& link = host.facts->link;
        return link && link->receiver != model::Receiver::stopped && link->source_host == *former;
    };
    const auto turned =
        former ? wait_until(
                     Deadline::after(turning_limit),
                     [&] {
                         return Result(std::ranges::none_of(observe_running(site), may_follow_it));
                     })
               : former.error();
    if (!turned || !*turned) {
        RETURN_IF_ERROR(turned);
        return refusal(
            "a host of this cluster still replicates from the old source, or does not "
            "answer; type the command again");
    }
    auto server = mysql::connect_host(settings, settings.source, soon());
    RETURN_IF_ERROR(server);
    const db::Source source{
        .address = uses_gtid && !site.writer_address().empty() ? site.writer_address() : *own,
        .port = settings.port,
        .account = site.accounts.replication,
        .place = uses_gtid ? std::nullopt : std::optional(term.opened_place),
        .is_for_outside_server = true};
    RETURN_IF_ERROR(
        mysql::stop_replica(**server, mysql::Threads::both, mysql::ServerAt::other_host));
    RETURN_IF_ERROR((*server)->set_source(source));
    return (*server)->start_replication(db::Receipt::silent);
}

bool follows_this_site(const ThisSite& site, const model::ServerFacts& source)
{
    const auto& hosts = site.host.roles.hosts;
    return source.link && source.link->running() &&
           (source.link->source_host == site.writer_address() ||
            std::ranges::contains(hosts, source.link->source_host, &model::Host::address));
}

std::string left_to_itself(const std::string& source)
{
    return cat(
        "whether ",
        source,
        " replicates from this cluster is unknown: an mmm-ha cluster of this version does so "
        "by itself (check with mmm_control show on that cluster); for any other source type "
        "the command again when it answers");
}

/// The cluster is open. Gives what has become of the source, as a sentence.
Result<std::string> turn_source(const ThisSite& site)
{
    const auto& name = site.settings.source;
    const auto last = last_term(site);
    RETURN_IF_ERROR(last);
    const auto seen = observe_cut_over(site);
    RETURN_IF_ERROR(seen);
    const auto& source = seen->source.facts;
    if (!source || seen->is_of_cluster) {
        return left_to_itself(name);
    }
    if (follows_this_site(site, *source)) {
        return cat(name, " replicates from this cluster");
    }
    if (!*last || (*last)->former != name) {
        return cat(
            name,
            " does not replicate from this cluster, whose writer has moved since the cut-over");
    }
    const auto& term = **last;
    if (!source->read_only ||
        (source->uses_gtid ? !term.opened.covers(source->executed.of_writers())
                           : term.former_place != source->binlog_place)) {
        return refusal(
            cat(name,
                " is writable again, or has logged more since it was made read-only; check the end "
                "of its binary log for writes that this cluster lacks. Send all clients to this "
                "cluster, and keep read_only=ON on ",
                name));
    }
    const auto writer = observe(site, term.writer).facts;
    if (const auto why =
            writer ? model::why_no_way_back(*source, *writer) : "the writer does not answer";
        !why.empty()) {
        return cat(name, " stays read-only, and cannot replicate from this cluster: ", why);
    }
    const auto pointed = point_source_at(site, term, source->uses_gtid);
    const auto follows = pointed ? wait_until(
                                       Deadline::after(turning_limit),
                                       [&] {
                                           const auto now = observe(site, name).facts;
                                           return Result(now && follows_this_site(site, *now));
                                       })
                                 : pointed.error();
    if (!follows || !*follows) {
        return refusal(
            cat(name,
                " does not replicate from this cluster: ",
                follows ? "see SHOW SLAVE STATUS there" : follows.error().message));
    }
    return cat(name, " replicates from this cluster");
}

Result<> finish(const std::string& writer, const Result<std::string>& source)
{
    if (!source) {
        return refusal(cat(writer, " is the writer, but ", source.error().message));
    }
    say(cat("OK: ", writer, " is the writer; ", *source));
    return {};
}

/// A host's GTID set does not prove that its rows are those of the source.
void tell_last_comparison(const ThisSite& site)
{
    for (const auto& finding :
         model::assess(site.host.view, site.host.roles, local_time_and_zone).findings) {
        if (finding.code.starts_with("data_")) {
            say(cat("# ", model::to_text(finding)));
        }
    }
    for (const auto& host : site.host.roles.hosts) {
        if (!host.comparison) {
            say(
                cat("# ",
                    host.name,
                    ": its data was never compared with the source's (mmm_control compare)"));
        }
    }
}

Result<> close_source(const ThisSite& site, const model::CutOverPlan& plan)
{
    const auto& source = site.settings.source;
    if (plan.closing != Closing::by_statement && plan.closing != Closing::by_its_cluster) {
        return {};
    }
    const auto near = copies::for_each_step(
        plan.masters, [&](const std::string& master) { return catch_up(site, source, master); });
    if (!near) {
        return refusal(cat(near.error().message, "; nothing was changed"));
    }
    return plan.closing == Closing::by_statement ? close_by_statement(site)
                                                 : ask_to_close(site, source);
}

} // namespace

Result<> promote(const ThisSite& site, const SiteWish& wish)
{
    if (const auto writer = open_master(site); !writer.empty()) {
        say(cat("# ", writer, " is writable already"));
        return wish.dry_run ? Result<>() : finish(writer, turn_source(site));
    }
    const auto last = last_term(site);
    if (last && !(*last && model::is_outside((*last)->writer))) {
        return refusal(
            "this cluster is not a standby: it was the last site to take writes; if the "
            "other site has not been promoted since: mmm_site reopen");
    }
    RETURN_IF_ERROR(last);
    auto seen = observe_cut_over(site);
    RETURN_IF_ERROR(seen);
    seen->may_close_source = wish.close_source;
    seen->accepts_loss = wish.accept_loss;
    const auto plan = model::plan_cut_over(*seen);
    RETURN_IF_ERROR(plan);
    for (const auto& step : plan->steps) {
        say(cat("# ", step));
    }
    tell_last_comparison(site);
    warn_of_cut_over(site, *seen);
    if (wish.dry_run) {
        return {};
    }
    RETURN_IF_ERROR(close_source(site, *plan));
    const auto writer = open_in_place_of_source(site, *plan);
    if (plan->closing == Closing::unknown) {
        if (writer) {
            say(
                cat("OK: ",
                    *writer,
                    " is the writer; mmm_control history shows from which point writes may be "
                    "missing"));
        }
        RETURN_IF_ERROR(writer);
        return {};
    }
    if (!writer) {
        return refusal(
            cat(writer.error().message,
                "; the source stays read-only (to cancel: ",
                seen->is_of_cluster ? "mmm_site reopen" : "SET GLOBAL read_only=OFF",
                " on the source, unless this cluster already has the Pacemaker ticket that allows "
                "a writer)"));
    }
    // Another cluster is demoting its writer just now, which would end a session that asks it.
    return finish(
        *writer, seen->is_of_cluster ? left_to_itself(site.settings.source) : turn_source(site));
}

} // namespace mmm::site
