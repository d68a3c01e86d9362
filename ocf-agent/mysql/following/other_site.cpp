// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/other_site.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/site_statements.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/site_store.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/closing.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// The source first: a master that closes meanwhile must not pass for open beside it.
Result<model::SiteSituation> observe_sites(const Settings& settings)
{
    model::SiteSituation seen{.source_name = settings.source};
    const auto source =
        observe_hosts(settings, {settings.source}, Deadline::after(peer_budget)).front();
    if (source.denied) {
        return Error{Errc::access_denied, source.error};
    }
    if (source.facts) {
        const auto term = site_term_at(settings, settings.source, Deadline::after(peer_budget));
        seen.source = {!source.facts->read_only, term ? std::optional(*term) : std::nullopt};
    }
    return seen;
}

/// Adds what this cluster says of itself.
Result<> observe_own_site(const Settings& settings, model::SiteSituation& seen)
{
    const auto ticket = cluster::PacemakerTools().has_ticket(
        model::site_ticket(settings.resource), Deadline::after(tool_budget));
    seen.is_open = std::ranges::any_of(
        observe_hosts(settings, settings.masters, Deadline::after(peer_budget)),
        [](const model::HostFacts& host) { return host.facts && !host.facts->read_only; });
    seen.has_ticket = ticket.value_or(false);
    RETURN_IF_ERROR(ticket);
    return {};
}

/// Gives the doubts that are left.
Result<std::vector<model::Doubt>> look_at_source(const ocf::Call& call, const Settings& settings)
{
    using Doubts = std::vector<model::Doubt>;
    const TermStore terms(settings);
    const auto last = terms.read_last(Deadline::after(tool_budget));
    RETURN_IF_ERROR(last);
    const bool has_written = *last && !model::is_outside((*last)->writer);
    auto seen = has_written ? observe_sites(settings)
                            : model::SiteSituation{.source_name = settings.source};
    if (!seen || (has_written && !seen->source)) {
        RETURN_IF_ERROR(seen);
        return Doubts();
    }
    seen->last = *last;
    RETURN_IF_ERROR(observe_own_site(settings, *seen));
    Result<> done;
    switch (model::plan_site(*seen)) {
    case model::SiteChore::nothing:
        break;
    case model::SiteChore::warn:
        return Doubts{
            {model::Trouble::gap,
             cat("the source ", settings.source, " and this cluster are both writable"),
             "make one of them read-only"}};
    case model::SiteChore::give_up_ticket:
        log::notice(
            cat("the site at ",
                settings.source,
                " has taken over the writes: this cluster gives up its ticket, so none of its "
                "hosts is promoted"));
        done = cluster::PacemakerTools().set_ticket(
            model::site_ticket(settings.resource), false, Deadline::after(tool_budget));
        break;
    case model::SiteChore::follow_source:
        done = terms.record_source(
            model::term_of_source(settings.source, *last, wall_clock_ms()),
            call.environment.node,
            Deadline::after(tool_budget));
        break;
    }
    RETURN_IF_ERROR(done);
    return Doubts();
}

/// The other site reads there that this one has taken over.
Result<> keep_site_term_in_data(const ocf::Call& call, const Settings& settings)
{
    const auto deadline = Deadline::after(tool_budget);
    const auto own = TermStore(settings).read_record(call.environment.node, deadline);
    RETURN_IF_ERROR(own);
    auto connection = log_in(settings, {}, deadline);
    RETURN_IF_ERROR(connection);
    const auto in_data = db::read_site_term(*connection);
    RETURN_IF_ERROR(in_data);
    return *own && (*own)->site > in_data->number ? db::write_site_term(*connection, {(*own)->site})
                                                  : Result<>();
}

/// An address that nobody has takes seconds to fail, and a commit may wait for a replica.
void watch_in_background(const ocf::Call& call, const Settings& settings, bool is_open)
{
    log::failure(start_job(settings.resource, jobs::other_site, [=](Deadline) {
        const auto kept = is_open ? keep_site_term_in_data(call, settings) : Result<>();
        const auto found = look_at_source(call, settings);
        auto doubts = found.value_or({});
        if (const auto* error = !kept    ? &kept.error()
                                : !found ? &found.error()
                                         : nullptr;
            error != nullptr && error->code == Errc::access_denied) {
            doubts.push_back(
                model::unchecked(
                    "whether the other site has taken over", *error, "see mmm_site grants"));
        } else if (error != nullptr) {
            log::info(cat("could not check the other site: ", error->message));
        }
        keep_doubts(settings.resource, "site", doubts);
        return Result<>();
    }));
}

/// What cannot be read changes nothing: the other site opens only after it has seen this one
/// closed.
Result<> close_for_other_site(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::ServerFacts& facts)
{
    const auto deadline = call.deadline.within(hearsay_budget);
    const auto in_data = site_term_at(settings, {}, deadline);
    const auto own = in_data ? TermStore(settings).read_record(call.environment.node, deadline)
                             : in_data.error();
    if (!own || !*own) {
        return {};
    }
    const bool hands_over = in_data->number > (*own)->site;
    // First: the score of a closed writer would move the role, and its address with the role.
    auto noted = change_role(
        settings.resource, [&](model::Role& role) { role.has_handed_over = hands_over; });
    if (!hands_over || facts.read_only) {
        return {};
    }
    log::notice("the other site asks for the writer's role: making the writer read-only");
    const auto lock = lock_replication(settings.resource, call.deadline);
    const auto closed = noted ? close_writer(call, settings, server, {}) : noted.error();
    facts.read_only = closed.has_value();
    RETURN_IF_ERROR(closed);
    return {};
}

} // namespace

Result<> mind_other_site(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::ServerFacts& facts)
{
    const auto& node = call.environment.node;
    const auto writer = read_agent_state(settings.resource).role.writer;
    const bool watches = !settings.source.empty() && settings.is_master(node) &&
                         (writer.empty() || writer == node ||
                          (model::is_outside(writer) && writer != settings.source));
    if (!watches) {
        const auto& state = read_agent_state(settings.resource);
        if (state.doubts.contains("site") || state.role.has_handed_over) {
            update_agent_state(settings.resource, [&](AgentState& now) {
                now.role.has_handed_over = false;
                want_doubts(settings.resource, "site", {}, now);
            });
        }
        return {};
    }
    auto closed = writer == node ? close_for_other_site(call, settings, server, facts) : Result<>();
    watch_in_background(call, settings, !facts.read_only);
    return closed;
}

Result<std::uint64_t> site_number_to_open(
    const ocf::Call& call, const Settings& settings, const std::optional<model::WriterRecord>& last)
{
    if (settings.source.empty()) {
        return last ? last->site : 0;
    }
    const auto in_data = site_term_at(settings, {}, call.deadline);
    // No writer that cannot read the table has closed for the other site. The monitor tells of it.
    if (!in_data && in_data.error().code != Errc::access_denied) {
        return in_data.error();
    }
    const auto number = model::next_site_number(last, in_data.value_or({}));
    if (in_data && in_data->number > number) {
        return Error{
            Errc::refused,
            cat("the site at ",
                settings.source,
                " has asked for the writer's role and may be writable; if that site is read-only "
                "and is to stay so, run: mmm_site reopen; if it is writable, or you cannot tell, "
                "leave this cluster read-only")};
    }
    return number;
}

void tell_lag(const ocf::Call& call, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    if (model::is_outside(read_agent_state(resource).role.writer)) {
        const bool is_known = facts.link && facts.link->running() && facts.link->lag_seconds;
        log::failure(
            cluster::PacemakerTools().set_private_attribute(
                model::attribute_name("lag", resource),
                is_known ? std::to_string(*facts.link->lag_seconds) : "unknown",
                call.deadline.within(hearsay_budget)));
    }
}

} // namespace mmm::mysql
