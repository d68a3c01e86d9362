// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/reconcile.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/log.h"
#include "lib/model/following/chores.h"
#include "lib/model/host/doubts.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/agent_state.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/admission.h"
#include "ocf-agent/mysql/following/follow.h"
#include "ocf-agent/mysql/following/other_site.h"
#include "ocf-agent/mysql/following/own_log.h"
#include "ocf-agent/mysql/host/defects.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/homecoming.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/link_tls.h"
#include "ocf-agent/mysql/server/waiting_commits.h"
#include "ocf-agent/mysql/steps/client_locks.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <chrono>

namespace mmm::mysql {

namespace {

using model::Chore;

constexpr std::chrono::milliseconds writer_budget{1000};
constexpr std::int64_t chore_interval_ms = 10000;

bool is_chore_due(std::int64_t tried_at_ms)
{
    return tried_at_ms == 0 || uptime_ms() - tried_at_ms >= chore_interval_ms;
}

void note_try(const std::string& resource, std::int64_t AgentState::* tried_at_ms)
{
    update_agent_state(resource, [&](AgentState& state) { state.*tried_at_ms = uptime_ms(); });
}

/// A host that was told of a promotion a moment ago knows the writer, and clients need the
/// processors.
bool was_told_just_now(const AgentState& state)
{
    constexpr std::int64_t moment_ms = 5000;
    const auto passed = wall_clock_ms() - told_promotion(state).at_ms;
    return passed >= 0 && passed < moment_ms;
}

/// A link that works to a host that lets this one follow needs no question, unless the
/// configuration, which tells of each term, has changed.
bool has_to_look_for_writer(const model::HostFacts& self, const AgentState& state)
{
    const auto& order = state.order;
    if (order && !order->configuration.empty() &&
        order->configuration != state.compared_configuration) {
        return !was_told_just_now(state);
    }
    const bool linked = self.facts->link && self.facts->link->running();
    const bool is_known = !state.role.writer.empty() && state.role.why_not_following.empty();
    return !is_known && !linked && is_chore_due(state.writer_sought_at_ms);
}

/// A promotion that has just begun is about to end the term of the source.
bool hear_of_source(const std::string& resource, const std::string& source)
{
    const auto& state = read_agent_state(resource);
    if (was_told_just_now(state)) {
        return false;
    }
    if (state.role.writer != source) {
        log::notice(cat("the cluster is a standby of ", source));
        log::failure(change_role(resource, [&](model::Role& role) { role.hears_of(source); }));
    }
    return true;
}

/// False when the question has to be asked again with the next monitor.
bool find_writer(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = call.environment.resource;
    const auto terms = TermStore(settings).read(call.deadline);
    if (!terms) {
        return false;
    }
    const auto term = terms->last();
    if (!term || term->writer == call.environment.node) {
        return true;
    }
    const auto& writer = term->writer;
    if (model::is_outside(writer)) {
        return hear_of_source(resource, writer);
    }
    if (writer != read_agent_state(resource).role.writer) {
        const auto seen = observe_hosts(settings, {writer}, call.deadline.within(writer_budget));
        const auto& facts = seen.front().facts;
        if (!facts || facts->read_only) {
            return !facts; // a term is on record a moment before its writer opens
        }
        log::warning(
            cat("this host missed the notification that ",
                writer,
                " is the writer, and learns it from the cluster's record now"));
        log::failure(change_role(resource, [&](model::Role& role) { role.hears_of(writer); }));
    }
    return !complete_history(resource, *term);
}

/// The notification of a new writer may have been missed: the cluster drops it together with its
/// coordinator.
void look_for_writer(const ocf::Call& call, const Settings& settings, const model::HostFacts& self)
{
    const auto state = read_agent_state(call.environment.resource);
    if (!has_to_look_for_writer(self, state)) {
        return;
    }
    const bool is_current =
        !model::needs_proof(settings.durability) || forget_outdated_departure(call);
    const bool is_settled = find_writer(call, settings) && is_current;
    update_agent_state(call.environment.resource, [&](AgentState& now) {
        now.writer_sought_at_ms = uptime_ms();
        now.compared_configuration = is_settled && state.order ? state.order->configuration : "";
    });
}

/// Before anything starts the receiver, which acknowledges as the role says.
Result<> note_standing(const std::string& resource, const model::HostFacts& self)
{
    const auto& before = read_agent_state(resource);
    const auto why = model::why_bystander(self, before.log_fault.value_or(""));
    if (why == before.role.bystander) {
        return {};
    }
    log::notice(
        why.empty()
            ? cat(self.name, " is no longer a bystander (a slave that only replicates)")
            : cat(self.name,
                  " is a bystander (it only replicates, and sends no semi-sync acknowledgements): ",
                  why));
    return change_agent_state(resource, [&](AgentState& state) {
        state.role.bystander = why;
        want_if_any(model::attribute_name("bystander", resource), encode_field(why), state);
    });
}

/// The receiver tells its source whether it acknowledges only when it connects. Gives what the host
/// held while the receiver stood.
Result<model::ServerFacts> restart_receiver(const std::string& resource, db::Server& server)
{
    const auto stopped = stop_replica(server, Threads::receiver);
    auto facts = stopped ? server.read_facts() : stopped.error();
    RETURN_IF_ERROR(server.start_replication(receipt_of(resource)));
    return facts;
}

/// For the proof a bystander is as good as a host that has left.
Result<> stop_acknowledging(
    const ocf::Call& call, const Settings& settings, db::Server& server, bool is_unproven)
{
    const auto& resource = call.environment.resource;
    const auto facts = restart_receiver(resource, server);
    if (!facts || is_unproven) {
        RETURN_IF_ERROR(facts);
        return {};
    }
    // First: a note that may have been written must be taken back before the host acknowledges.
    auto told = change_role(resource, [](model::Role& role) { role.has_told_bound = true; });
    if (told && facts->uses_gtid && model::needs_proof(settings.durability)) {
        told = ClusterMemory(resource).write_departure(
            call.environment.node,
            facts->held().of_writers().without(facts->fed_in),
            call.deadline.within(tool_budget));
    }
    return told;
}

Result<> take_back_bound(const ocf::Call& call, db::Server& server)
{
    const auto& resource = call.environment.resource;
    auto done = ClusterMemory(resource).forget_departure(
        call.environment.node, call.deadline.within(tool_budget));
    done = done ? change_role(resource, [](model::Role& role) { role.has_told_bound = false; })
                : std::move(done);
    const auto facts = done ? server.read_facts() : done.error();
    RETURN_IF_ERROR(
        facts && facts->link && facts->link->running() ? restart_receiver(resource, server)
                                                       : facts);
    return {};
}

Result<> tend_receiver(
    Chore chore,
    const model::ReplicaSituation& at,
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server)
{
    const auto& writer = at.role.writer;
    if (chore == Chore::stop_acknowledging) {
        return stop_acknowledging(call, settings, server, at.is_unproven);
    }
    if (chore == Chore::take_back_bound) {
        return take_back_bound(call, server);
    }
    if (chore == Chore::make_room) {
        const auto is_in = let_receiver_in(call, settings, server, writer);
        if (is_in && !*is_in) {
            log::warning(
                "other clients took the writer's free connections first; replication tries again");
        }
        RETURN_IF_ERROR(is_in);
        return {};
    }
    if (chore == Chore::renew_login) {
        note_try(settings.resource, &AgentState::login_renewed_at_ms);
        const auto renewed = renew_login(call, settings, server, writer);
        if (renewed && *renewed) {
            log::notice(
                cat("replication logs in to ",
                    writer,
                    " with the account and password that are now in the credentials file"));
        }
        RETURN_IF_ERROR(renewed);
        return {};
    }
    RETURN_IF_ERROR(restart_receiver(settings.resource, server));
    return {};
}

model::ReplicaSituation situation_of(
    const std::string& resource, const model::HostFacts& self, const model::HostNotes& notes)
{
    const auto& state = read_agent_state(resource);
    return {
        .role = state.role,
        .self = self,
        .has_new_own_writes = notes.has_new_own_writes(*self.facts),
        .is_unproven = notes.unproven.has_value(),
        .needs_goal = notes.is_data_unknown || (notes.unproven && !notes.unproven->goal),
        .own_term = notes.term.record,
        .may_compare_quarantine = is_chore_due(state.quarantine_compared_at_ms),
        .may_renew_login = is_chore_due(state.login_renewed_at_ms),
        .may_repair = is_chore_due(state.repaired_at_ms),
        .has_fetched_again = !state.fetched_again_at.empty() &&
                             state.fetched_again_at == self.facts->executed.to_text(),
        .has_damage = state.has_doubt(model::Trouble::damage)};
}

/// For longer than a large transaction needs to a replica: an operator's STOP REPLICA is at stake.
bool is_writer_stuck(
    const ocf::Call& call, const Settings& settings, const model::HostFacts& writer)
{
    constexpr std::chrono::seconds patience{2};
    const auto is_stuck = [&](const model::ServerFacts& now) {
        return model::judge_blocked_closing(*writer.facts, now) == model::InTheWay::end_server;
    };
    if (!writer.facts || !writer.facts->semi_sync.waits_alone ||
        writer.facts->semi_sync.gives_up() || writer.facts->semi_sync.replicas == 0 ||
        !is_stuck(*writer.facts)) {
        return false;
    }
    const auto until = call.deadline.within(patience);
    const auto server = connect_host(settings, writer.name, call.deadline.within(2 * patience));
    if (!server) {
        return server.error().code == Errc::conflict; // the waiting clients have all connections
    }
    while (!until.passed()) {
        const auto now = watch_waiting_commits(**server, *writer.facts, until);
        if (!now || !is_stuck(*now)) {
            return false;
        }
    }
    return true;
}

void note_repair(const std::string& resource, const model::ServerFacts& before, bool is_done)
{
    update_agent_state(resource, [&](AgentState& state) {
        state.repaired_at_ms = uptime_ms();
        if (is_done && model::diagnose(before).repair == model::Repair::fetch_again) {
            state.fetched_again_at = before.executed.to_text();
        }
    });
}

/// Gives the chore that was done.
Result<Chore> do_next_chore(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    bool is_news)
{
    const auto& resource = call.environment.resource;
    const auto standing = note_standing(resource, self);
    RETURN_IF_ERROR(standing);
    const auto notes = read_host_notes(resource);
    RETURN_IF_ERROR(notes);
    auto at = situation_of(resource, self, *notes);
    at.is_news = is_news;
    if (!is_news) {
        report_defect(call, settings, model::find_defect(at));
    }
    auto next = model::plan_reconcile(at);
    if (next.chore == Chore::ask_writer) {
        note_try(resource, &AgentState::quarantine_compared_at_ms);
        at.writer =
            observe_hosts(settings, {at.role.writer}, call.deadline.within(writer_budget)).front();
        at.is_writer_stuck = !at.role.quarantine && is_writer_stuck(call, settings, *at.writer);
        next = model::plan_reconcile(at);
    }
    if (!next.warning.empty()) {
        log::warning(next.warning);
    }
    Result<> done;
    if (next.chore == Chore::follow || next.chore == Chore::repair) {
        turn_despite_hold_ups(call, settings, at.role.writer, [&] {
            done = follow_writer(call, settings, server, at.role.writer);
        });
        if (next.chore == Chore::repair) {
            note_repair(resource, *self.facts, done.has_value());
        }
    } else if (next.chore != Chore::nothing) {
        forget_followed(resource);
        done = tend_receiver(next.chore, at, call, settings, server);
        done = done ? change_role(
                          resource, [&](model::Role& role) { role.followed = at.role.followed; })
                    : std::move(done);
    }
    RETURN_IF_ERROR(done);
    return next.chore;
}

} // namespace

Result<bool>
reconcile_with_news(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    if (current_order(call).kind == model::AdminOrder::Kind::offline) {
        log::info("set offline by an operator: replication stays stopped");
        return false;
    }
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    RETURN_IF_ERROR(lock);
    const auto self = observe_local(settings, call.environment.node, server);
    const auto done = self.facts ? do_next_chore(call, settings, server, self, true)
                                 : Error{Errc::query_failed, self.error};
    RETURN_IF_ERROR(done);
    return *done == Chore::follow;
}

void reconcile(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self)
{
    look_for_dropped_relay_log(call, settings, *self.facts);
    static_cast<void>(remember_link_tls(settings, *self.facts));
    look_for_writer(call, settings, self);
    tell_lag(call, *self.facts);
    if (const auto done = do_next_chore(call, settings, server, self, false); !done) {
        log::warning(done.error().message);
    }
}

} // namespace mmm::mysql
