// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/writer/following.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/host/reach.h"
#include "ocf-agent/mysql/host/report_check.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/replication/admission.h"
#include "ocf-agent/mysql/replication/decisions.h"
#include "ocf-agent/mysql/replication/follow.h"
#include "ocf-agent/mysql/replication/own_log.h"
#include "ocf-agent/mysql/replication/plan_runner.h"
#include "ocf-agent/mysql/replication/salvage.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/waiting_commits.h"
#include "ocf-agent/mysql/slow_start.h"
#include "ocf-agent/runtime/open_server.h"

#include <poll.h>

namespace mmm::mysql {

namespace {

using ocf::ExitCode;
using ocf::Outcome;
using std::chrono::milliseconds;

constexpr int retry_pause_ms = 50;
constexpr milliseconds ring_budget{1000};
constexpr std::int64_t ring_interval = 10; // seconds
/// In which the cluster takes the role from a writer that somebody has closed.
constexpr milliseconds time_to_move{6000};

/// The process lives, but the agent cannot look inside. A full server or a wrong password is no
/// death: taking the writer away would only make it one. Silence is.
Outcome unreadable(const ocf::Call& call, const Settings& settings, const Error& error)
{
    if (error.code != Errc::conflict && !keeps_agent_out(error.code)) {
        return Outcome::failure(
            ExitCode::generic, cat("the server does not answer: ", error.message));
    }
    if (call.environment.is_probe()) {
        log::warning(error.message);
        const bool was_writer =
            read_agent_state(call.environment.resource).writer == call.environment.node;
        return Outcome::of(was_writer ? ExitCode::promoted : ExitCode::success);
    }
    if (keeps_agent_out(error.code)) {
        judge_kept_out(call, settings, error, {});
    }
    return Outcome{
        call.environment.expects_promoted() ? ExitCode::degraded_promoted : ExitCode::degraded,
        error.message};
}

/// Somebody opened a server that is not the writer. Two writers are worse than a refused write.
Result<> close_again(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::ServerFacts& facts)
{
    log::error(cat(
        call.environment.node,
        " was open for writes without being promoted: closing it; find out who set read_only=OFF"));
    auto closed = server.close_for_writes(settings.kill_grace);
    if (!closed) {
        return closed;
    }
    facts.read_only = true;
    return {};
}

/// The writer replicates from the other master as soon as that one follows it cleanly. Not tried at
/// every monitor: a host that is cut off costs the whole budget.
void keep_ring(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    AgentState& state)
{
    if ((self.facts->link && self.facts->link->running()) ||
        wall_clock() - state.ring_tried_at < ring_interval) {
        return;
    }
    state.ring_tried_at = wall_clock();
    auto others = settings.masters;
    std::erase(others, call.environment.node);
    const auto peers = observe_hosts(settings, others, call.deadline.within(ring_budget));
    // Read after the others: under writes they would always seem to be ahead.
    auto us = observe_local(settings, self.name, server);
    if (!us.facts) {
        return;
    }
    us.address = host_address(settings, us.name).value_or("");
    const auto done = run_plan(decide_ring(call, us, peers), call, settings, server);
    if (!done) {
        log::warning(done.error().message);
    }
}

/// Who was told of a promotion a moment ago knows the writer, and clients need the processors.
bool was_told_just_now(const AgentState& state)
{
    constexpr std::int64_t moment_ms = 5000;
    const auto passed = wall_clock_ms() - told_promotion(state).at_ms;
    return passed >= 0 && passed < moment_ms;
}

/// True when it is time to ask who is the writer. A link that works to a host that lets this one
/// follow needs no question, unless the configuration, which tells of each move, has changed.
bool has_to_look_for_writer(
    const ocf::Call& call, const model::HostFacts& self, const AgentState& state)
{
    const auto order = read_agent_state(call.environment.resource).order;
    if (order && !order->configuration.empty() &&
        order->configuration != state.compared_configuration) {
        return !was_told_just_now(state);
    }
    const bool linked = self.facts->link && self.facts->link->running();
    const bool is_known = !state.writer.empty() && state.why_not_following.empty();
    return !is_known && !linked && wall_clock() - state.ring_tried_at >= ring_interval;
}

/// The notification of the new writer may have been missed: the cluster drops it when its
/// transition is broken off, and that of the former one's end as well.
void look_for_writer(
    const ocf::Call& call,
    const Settings& settings,
    const model::HostFacts& self,
    AgentState& state)
{
    if (!has_to_look_for_writer(call, self, state)) {
        return;
    }
    state.ring_tried_at = wall_clock();
    const auto order = read_agent_state(call.environment.resource).order;
    state.compared_configuration = order ? order->configuration : "";
    const ClusterMemory memory(call.environment.resource);
    auto record = memory.read_last_record(settings.masters, call.deadline).value_or(std::nullopt);
    if (!record || record->writer == call.environment.node) {
        return;
    }
    if (record->writer != state.writer) {
        const auto writer =
            observe_hosts(settings, {record->writer}, call.deadline.within(ring_budget));
        if (!writer.front().facts || writer.front().facts->read_only) {
            return; // there is none now
        }
        log::warning(cat("nobody told this host that ", record->writer, " is the writer"));
        state.writer = record->writer;
        update_agent_state(
            call.environment.resource, [&](AgentState& current) { current.writer = state.writer; });
    }
    if (complete_history(call.environment.resource, *record)) {
        state.compared_configuration.clear();
    }
}

/// Whether replication has to be pointed at the writer again, which is said.
bool has_to_follow_again(
    const ocf::Call& call,
    const Settings& settings,
    const model::HostFacts& self,
    const AgentState& state)
{
    switch (model::judge_following(
        *self.facts, {state.writer, state.followed, state.followed_address})) {
    case model::Following::as_set:
        return has_new_own_writes(call.environment.resource, *self.facts);
    case model::Following::lost:
        return true;
    case model::Following::elsewhere:
        log::warning(
            cat(self.name,
                " replicates from ",
                self.facts->link->source_host,
                ", which is not the writer ",
                state.writer,
                ": somebody has changed that"));
        return true;
    case model::Following::stopped_by_hand:
        break;
    }
    const auto writer = observe_hosts(settings, {state.writer}, call.deadline.within(ring_budget));
    if (model::may_stay_stopped(writer.front())) {
        return false;
    }
    log::warning(
        cat("replication was stopped by hand, and clients' commits on ",
            state.writer,
            " wait for it: starting it again"));
    return true;
}

/// Clients' commits may wait for this very replica.
void help_receiver(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    AgentState& state)
{
    const auto& resource = call.environment.resource;
    Result<> helped;
    if (model::receives_silently(*self.facts)) {
        log::warning(
            "the replica does not acknowledge what it receives: starting its receiver again");
        forget_followed(resource);
        helped = server.stop_receiver();
        helped = helped ? server.start_replication() : std::move(helped);
    } else if (model::finds_no_place(*self.facts)) {
        log::warning(
            cat("clients take all places of the server of ",
                state.writer,
                ": making room for replication; raise max_connections there if it happens often"));
        forget_followed(resource);
        const auto is_in = let_receiver_in(call, settings, server, state.writer);
        helped = is_in ? Result<>() : Result<>(is_in.error());
        if (is_in && !*is_in) {
            log::warning("other clients were faster; replication tries again");
        }
    } else if (
        model::is_refused(*self.facts) && wall_clock() - state.ring_tried_at >= ring_interval) {
        state.ring_tried_at = wall_clock();
        forget_followed(resource);
        const auto renewed = renew_login(call, settings, server, state.writer);
        helped = renewed ? Result<>() : Result<>(renewed.error());
        if (renewed && *renewed) {
            log::notice(
                cat("replication logs in to ",
                    state.writer,
                    " with the account that the file credentials has now"));
        }
    } else {
        return;
    }
    if (helped) {
        update_agent_state(
            resource, [&](AgentState& current) { current.followed = state.followed; });
    } else {
        log::warning(helped.error().message);
    }
}

/// The writer may have got since what this host was set apart for: over the ring, say.
bool is_still_set_apart(
    const ocf::Call& call,
    const Settings& settings,
    const model::HostFacts& self,
    AgentState& state)
{
    if (wall_clock() - state.ring_tried_at < ring_interval) {
        return true;
    }
    state.ring_tried_at = wall_clock();
    const auto writer = observe_hosts(settings, {state.writer}, call.deadline.within(ring_budget));
    const auto& facts = writer.front().facts;
    return !facts || facts->read_only || !self.facts->held().within(facts->executed) ||
           model::lacks_own_writes(
               self, writer.front(), last_own_record(call.environment.resource));
}

/// A replica whose writer was out of reach at its notification tries again.
void follow_again(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    AgentState& state)
{
    if (state.writer.empty() || state.writer == call.environment.node) {
        return;
    }
    if (state.quarantine) {
        if (is_still_set_apart(call, settings, self, state)) {
            return;
        }
    } else if (!has_to_follow_again(call, settings, self, state)) {
        help_receiver(call, settings, server, self, state);
        return;
    }
    if (auto following = follow_writer(call, settings, server, state.writer); !following) {
        log::warning(following.error().message);
    }
    const auto now = read_agent_state(call.environment.resource);
    state.quarantine = now.quarantine;
    state.followed = now.followed;
    state.why_not_following = now.why_not_following;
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

/// Somebody turned semi-sync off, or the parameters changed. Not while commits wait: a change would
/// let them go.
void keep_acknowledgement(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts)
{
    if (are_commits_stuck(call, server, facts)) {
        log::warning(cat(
            facts.semi_sync.waiting,
            " commits of clients wait for what a replica has received already: acknowledging it"));
        if (auto done = acknowledge_for_replicas(call, settings, server); !done) {
            log::warning(done.error().message);
        }
    }
    if (model::nobody_acknowledges(facts.semi_sync)) {
        log::warning(
            cat(facts.semi_sync.waiting,
                " commits of clients wait, because no replica is connected that could acknowledge "
                "them; bring one back, or set durability=available"));
    }
    if (model::acknowledgement_is_as_wanted(
            facts.semi_sync, settings.durability, settings.acknowledgement_timeout)) {
        return;
    }
    log::warning("semi-synchronous replication is not set as the parameters want: setting it");
    auto done =
        server.require_acknowledgement(settings.durability, settings.acknowledgement_timeout);
    if (!done) {
        log::error(done.error().message);
    }
}

/// So that the next writer runs the same ones.
void tell_events(const ocf::Call& call, db::Server& server, AgentState& state)
{
    auto events = server.read_scheduled_events();
    if (!events) {
        log::warning(events.error().message);
        return;
    }
    std::vector<std::string> enabled;
    for (const auto& event : *events) {
        if (event.enabled) {
            enabled.push_back(event.full_name());
        }
    }
    const auto text = join(enabled, ",");
    if (state.told_events.value_or("") == text) {
        return;
    }
    if (auto running = server.run_scheduled_events(true); !running) {
        log::warning(running.error().message);
    }
    // Not there yet right after a move; the next monitor comes soon.
    const ClusterMemory memory(call.environment.resource);
    auto record = memory.read_record(call.environment.node, call.deadline).value_or(std::nullopt);
    if (!record) {
        return;
    }
    record->events = std::move(enabled);
    if (auto told = memory.write_record(*record, call.deadline); told) {
        state.told_events = text;
    } else {
        log::warning(told.error().message);
    }
}

/// Left alone while another action or a follower in the background is at it.
void keep_replication(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    AgentState& state)
{
    if (current_order(call).kind == model::AdminOrder::Kind::offline) {
        return; // the operator wants it to stand still; judging sees to that
    }
    const auto lock = lock_replication(call.environment.resource, Deadline::after({}));
    if (!lock) {
        return;
    }
    if (self.facts->read_only) {
        look_for_writer(call, settings, self, state);
        follow_again(call, settings, server, self, state);
    } else {
        keep_acknowledgement(call, settings, server, *self.facts);
        if (settings.events) {
            tell_events(call, server, state);
        }
        keep_ring(call, settings, server, self, state);
    }
}

Outcome preflight_outcome(const ocf::Call& call, const Settings& settings, ExitCode code)
{
    auto faults = run_preflight(call, settings);
    if (!faults || faults->empty()) {
        return Outcome::of(code);
    }
    for (const auto& fault : *faults) {
        log::warning(fault);
    }
    return Outcome{
        code == ExitCode::promoted ? ExitCode::degraded_promoted : ExitCode::degraded,
        join(*faults, "; ")};
}

/// By its score another master is better now, and the cluster moves the role as it does on demand.
/// A failure would first restart this server. That is left for a cluster that moves nothing.
Outcome judge_closed_writer(const ocf::Call& call, const Settings& settings)
{
    const auto& resource = call.environment.resource;
    if (const auto ended = lease_end(resource); !ended.empty()) {
        return Outcome::failure(
            ExitCode::failed_promoted, cat("mmm_mond closed the writer: ", ended));
    }
    const auto now = uptime_ms();
    auto since = now;
    update_agent_state(resource, [&](AgentState& state) {
        since = state.closed_since_ms == 0 ? now : state.closed_since_ms;
        state.closed_since_ms = since;
    });
    const bool may_move = settings.masters.size() > 1 && now - since < time_to_move.count();
    return Outcome{
        may_move ? ExitCode::degraded_promoted : ExitCode::failed_promoted,
        "the writer was set read-only by somebody else"};
}

/// For the writer's address: an older version of this agent may have opened the server.
void keep_word_of_opening(const ocf::Environment& environment)
{
    if (environment.expects_promoted() && !ocf::is_server_open(environment.resource)) {
        ocf::note_open_server(environment.resource);
    }
}

Outcome look_inside(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    auto self = observe_local(settings, call.environment.node, server);
    if (!self.facts) {
        return unreadable(
            call, settings, Error{self.denied ? Errc::query_failed : Errc::timeout, self.error});
    }
    if (!self.facts->read_only && call.environment.expects_unpromoted()) {
        if (auto closed = close_again(call, settings, server, *self.facts); !closed) {
            return Outcome::failure(closed.error());
        }
    }
    if (!call.environment.is_probe()) {
        if (!self.facts->read_only) {
            finish_record(call);
            keep_word_of_opening(call.environment);
        }
        auto state = read_agent_state(call.environment.resource);
        if (self.facts->read_only && state.writer.empty()) {
            resume_salvage(call, settings, *self.facts);
        }
        keep_replication(call, settings, server, self, state);
        update_agent_state(call.environment.resource, [&](AgentState& current) {
            current.ring_tried_at = state.ring_tried_at;
            current.compared_configuration = state.compared_configuration;
            current.told_events = state.told_events;
            if (!self.facts->read_only) {
                current.writer = call.environment.node;
                current.closed_since_ms = 0;
            }
        });
        settle_power_loss(call, *self.facts);
        judge_server(call, settings, server, *self.facts, {});
        look_at_neighbours(call, settings, *self.facts);
        check_report(call);
    } else if (!self.facts->read_only && call.environment.promotable) {
        check_report_of_writer(call);
    }
    if (self.facts->read_only && call.environment.expects_promoted()) {
        return judge_closed_writer(call, settings);
    }
    const auto code = self.facts->read_only ? ExitCode::success : ExitCode::promoted;
    return call.environment.check_level >= preflight_level ? preflight_outcome(call, settings, code)
                                                           : Outcome::of(code);
}

/// A change of the parameters does not fail, so that no server is stopped for it: this tells.
Outcome with_wrong_values(const ocf::Call& call, Outcome outcome)
{
    const auto& errors = call.parameters.errors();
    if (errors.empty() ||
        (outcome.code != ExitCode::success && outcome.code != ExitCode::promoted)) {
        return outcome;
    }
    return Outcome{
        outcome.code == ExitCode::promoted ? ExitCode::degraded_promoted : ExitCode::degraded,
        cat(errors.front().message, " (the default is in force)")};
}

} // namespace

ocf::Outcome monitor(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    const bool probe = call.environment.is_probe(); // which changes nothing
    if (call.environment.expects_promoted()) {
        note_action(call.environment.resource);
    }
    const auto pid = find_server(settings);
    if (!pid) {
        if (!probe) {
            note_silence(call, settings);
        }
        return Outcome::of(ExitCode::not_running);
    }
    if (is_still_starting(call.environment.resource)) {
        return probe ? Outcome::success()
                     : Outcome{ExitCode::degraded, "the server is still starting"};
    }
    if (!call.environment.is_probe()) {
        start_mond(call, false);
    }
    // Other actions wait for this one. When the daemon has told the cluster, this knows enough.
    const HangWatch watch(call.environment.resource, *pid, [] {
        ocf::end_at_once(Outcome::failure(ExitCode::generic, "the server does not answer"));
    });
    const auto deadline = call.deadline.within(settings.login_timeout());
    auto server = connect_local(settings, deadline);
    // One attempt waits three seconds at most; a server that stalls for a moment is not replaced.
    while (!server && server.error().code == Errc::timeout && !deadline.passed()) {
        ::poll(nullptr, 0, retry_pause_ms);
        server = connect_local(settings, deadline);
    }
    auto outcome =
        server ? look_inside(call, settings, **server) : unreadable(call, settings, server.error());
    if (outcome.code == ExitCode::generic && !probe) {
        note_silence(call, settings); // hung
    }
    return probe ? outcome : with_wrong_values(call, std::move(outcome));
}

} // namespace mmm::mysql
