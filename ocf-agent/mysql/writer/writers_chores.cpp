// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/writer/writers_chores.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/following/ring_limit.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/semi_sync_change.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/admission.h"
#include "ocf-agent/mysql/following/decisions.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/link_tls.h"
#include "ocf-agent/mysql/server/waiting_commits.h"
#include "ocf-agent/mysql/steps/event_takeover.h"
#include "ocf-agent/mysql/steps/plan_runner.h"
#include "ocf-agent/mysql/writer/default_durability.h"
#include "ocf-agent/mysql/writer/going_alone.h"
#include "ocf-agent/mysql/writer/own_term.h"
#include "ocf-agent/mysql/writer/writers_survey.h"

#include <algorithm>
#include <chrono>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds ring_budget{1000};
constexpr std::int64_t ring_interval_ms = 10000;
constexpr std::chrono::milliseconds time_to_wake{1000};
constexpr std::chrono::milliseconds wake_look_interval{10};

/// True if host_map names all of these masters, and none with the address that the link uses. Only
/// host_map counts, because the name service must not delay every monitor.
bool is_off_host_map(
    const Settings& settings,
    const std::vector<std::string>& masters,
    const model::ReplicationLink& link)
{
    return !masters.empty() && std::ranges::all_of(masters, [&](const std::string& name) {
        const auto mapped = settings.host_map.find(name);
        return mapped != settings.host_map.end() && mapped->second != link.source_host;
    });
}

/// Offers that cannot be read count as unchanged.
model::RingOffers read_ring_offers(const ocf::Call& call, const std::string& resource)
{
    const auto last = read_agent_state(resource).ring_offers;
    auto offers =
        cluster::PacemakerTools()
            .read_attribute_of_all(
                model::attribute_name("ring", resource), call.deadline.within(ring_budget))
            .value_or(last);
    offers.erase(call.environment.node);
    std::erase_if(
        offers, [](const auto& one) { return one.second.empty() || one.second == "none"; });
    return {offers, offers != last};
}

/// The writer replicates from the other master as soon as that one follows it cleanly. Not tried at
/// every monitor: a host that is cut off costs the whole budget.
void keep_ring(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self)
{
    const auto tried_at_ms = read_agent_state(settings.resource).ring_tried_at_ms;
    auto others = settings.masters;
    std::erase(others, call.environment.node);
    const auto& link = self.facts->link;
    const bool runs = link && link->running();
    const bool needs_limit = model::needs_ring_limit(*self.facts, settings.durability);
    const bool is_as_wanted =
        runs && link->has_limit == needs_limit && !is_off_host_map(settings, others, *link);
    if ((is_as_wanted && !needs_limit) ||
        (tried_at_ms != 0 && uptime_ms() - tried_at_ms < ring_interval_ms)) {
        return;
    }
    update_agent_state(
        settings.resource, [](AgentState& state) { state.ring_tried_at_ms = uptime_ms(); });
    const auto offers = needs_limit && call.environment.promotable
                            ? std::optional(read_ring_offers(call, settings.resource))
                            : std::nullopt;
    if (is_as_wanted && !(offers && offers->have_changed)) {
        return;
    }
    const auto peers = observe_hosts(settings, others, call.deadline.within(ring_budget));
    // A running link is replaced only if it leads to a master's old address, not to another server.
    if (runs && std::ranges::none_of(peers, [&](const model::HostFacts& peer) {
            return peer.facts ? peer.facts->identity.server_id == link->source.server_id
                              : self.replicates_from(peer);
        })) {
        return;
    }
    // Read after the others: under writes they would always seem to be ahead.
    auto us = observe_local(settings, self.name, server);
    if (!us.facts) {
        return;
    }
    us.address = host_address(settings, us.name).value_or("");
    const auto plan = decide_ring(call, us, peers, offers);
    const auto done = run_plan(plan, call, settings, server);
    if (!done) {
        log::warning(done.error().message);
    } else if (offers && !plan.steps.empty()) {
        update_agent_state(
            settings.resource, [&](AgentState& state) { state.ring_offers = offers->by_host; });
    }
}

/// Commits wait, replicas that acknowledge are connected, and for a while none of them has. Not for
/// MySQL: what it counts as executed lacks the commits that wait, so nobody can tell whether a
/// replica has them. The next commit lets them go there.
bool are_commits_stuck(const ocf::Call& call, db::Server& server, const model::ServerFacts& first)
{
    const auto is_stuck = [&first](const model::ServerFacts& now) {
        return now.semi_sync.replicas > 0 &&
               model::judge_blocked_closing(first, now) == model::InTheWay::end_server;
    };
    if (first.family != model::ServerFamily::mariadb || !first.uses_gtid || !is_stuck(first)) {
        return false;
    }
    const auto later = watch_waiting_commits(server, first, call.deadline);
    return later && is_stuck(*later);
}

void let_replicas_connect(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    if (facts.family != model::ServerFamily::mariadb || !facts.semi_sync.source_enabled ||
        facts.semi_sync.replicas > 0) {
        return;
    }
    const auto freed = free_unfinished_dump(call, settings, server);
    if (!freed) {
        log::warning(
            cat("could not make sure that no old session keeps a replica from connecting: ",
                freed.error().message));
    } else if (*freed) {
        log::notice("ended a replica's old session, which kept that replica from connecting again");
    }
}

/// Nothing but switching semi-sync off ends a wait that has begun. A commit that has not woken up
/// before it is on again would go on waiting.
Result<> release_waiting_commits(const ocf::Call& call, db::Server& server)
{
    RETURN_IF_ERROR(server.commit_alone());
    wait_for(call.deadline.within(time_to_wake), wake_look_interval, [&] {
        const auto status = server.read_semi_sync_status();
        return !status || status->waiting == 0;
    });
    return {};
}

/// Somebody turned semi-sync off, or the parameters changed. True if it has released commits.
bool keep_acknowledgement(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    using Change = model::SemiSyncChange;
    const std::chrono::milliseconds waited(
        read_agent_state(settings.resource).commits.unacknowledged_ms(facts, uptime_ms()));
    const auto change = model::choose_semi_sync_change(
        facts.semi_sync, settings.durability, settings.acknowledgement_timeout, waited);
    if (change == Change::none ||
        (change != Change::correct && !may_stop_waiting(call, settings))) {
        return false;
    }
    if (change == Change::release) {
        log::warning("durability is available: the waiting commits return without a replica");
        log::failure(release_waiting_commits(call, server));
    } else {
        log::warning(
            "semi-synchronous replication does not match the resource's parameters: correcting it");
    }
    auto done =
        server.require_acknowledgement(settings.durability, settings.acknowledgement_timeout);
    if (!done) {
        log::error(done.error().message);
    }
    return change == Change::release;
}

void tend_waiting_commits(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    if (are_commits_stuck(call, server, facts)) {
        const auto done = acknowledge_for_replicas(call, settings, server);
        log::warning(
            done ? cat(facts.semi_sync.waiting,
                       " commits of clients waited for a semi-sync acknowledgement, although a "
                       "replica had received them: the agent has acknowledged them")
                 : cat(facts.semi_sync.waiting,
                       " commits of clients wait for a replica, and go on waiting: ",
                       done.error().message));
    }
    if (model::nobody_acknowledges(facts.semi_sync) && !continues_alone(call, settings) &&
        model::commits_need_replica(settings.durability)) {
        log::warning(
            cat(facts.semi_sync.waiting,
                " commits of clients wait, because no replica is connected that could acknowledge "
                "them; bring a replica back, or set durability=available"));
    }
}

/// So that the next writer runs the same ones.
void tell_events(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    auto events = server.read_scheduled_events();
    if (!events) {
        log::warning(events.error().message);
        return;
    }
    record_events(call, *events);
    std::vector<std::string> enabled;
    for (const auto& event : *events) {
        if (event.enabled) {
            enabled.push_back(event.full_name());
        }
    }
    const auto text = join(enabled, ",");
    if (read_agent_state(settings.resource).told_events.value_or("") == text) {
        return;
    }
    if (auto running = server.run_scheduled_events(true); !running) {
        log::warning(running.error().message);
    }
    const auto told = TermStore(settings).amend(
        call.environment.node,
        [&](model::WriterRecord& term) { term.events = enabled; },
        call.deadline);
    log::failure(told);
    if (told) {
        update_agent_state(settings.resource, [&](AgentState& state) { state.told_events = text; });
    }
}

} // namespace

void do_writers_chores(
    const ocf::Call& call,
    const Settings& parameters,
    db::Server& server,
    const model::HostFacts& seen)
{
    keep_term(call, parameters, server, *seen.facts);
    const auto settings = with_durability_for_now(call, parameters, seen);
    // Commits may have returned without a replica between the monitor's look and its lock.
    const auto state = read_agent_state(settings.resource);
    const bool may_be_alone =
        continues_alone(call, settings) || state.role.commits_alone || state.writer_watch.is_alone;
    const auto self = may_be_alone ? tend_alone(call, settings, server, seen.name) : seen;
    if (!self.facts || self.facts->read_only) {
        return;
    }
    let_replicas_connect(call, settings, server, *self.facts);
    // Before the rest: the record must know that commits go on alone before they do.
    survey_replicas(call, settings, server, self);
    if (!read_agent_state(settings.resource).role.commits_alone &&
        !keep_acknowledgement(call, settings, server, *self.facts)) {
        tend_waiting_commits(call, settings, server, *self.facts);
    }
    if (settings.events) {
        tell_events(call, settings, server);
    }
    static_cast<void>(remember_link_tls(settings, *self.facts));
    keep_ring(call, parameters, server, self);
}

} // namespace mmm::mysql
