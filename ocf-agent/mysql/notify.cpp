// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/openings.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/replication/early_turn.h"
#include "ocf-agent/mysql/replication/follow.h"
#include "ocf-agent/mysql/replication/ring_pause.h"
#include "ocf-agent/mysql/replication/salvage.h"
#include "ocf-agent/mysql/replication/stop_replication.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <algorithm>
#include <chrono>

namespace mmm::mysql {

namespace {

/// A new writer says that it has opened within milliseconds.
constexpr std::chrono::seconds opening_budget{10};

bool is_address_of(const Settings& settings, const std::string& address, const std::string& host)
{
    const auto known = host_address(settings, host);
    return known && *known == address;
}

/// False when that is outdated: the cluster has told of another promotion since, or this host has
/// opened. Its lease holds only as long as it knows itself as the writer.
bool remember_writer(const ocf::Call& call, const std::string& writer, const std::string& promotion)
{
    bool holds = false;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        holds = state.told_promotion == promotion && state.writer != call.environment.node;
        if (holds) {
            state.writer = writer;
        }
    });
    return holds;
}

/// Gives the promotion a name, and makes it the last one that this host was told of.
std::string note_promotion(const ocf::Call& call)
{
    auto promotion = promotion_of(call.environment.lists.promote.front());
    update_agent_state(
        call.environment.resource, [&](AgentState& state) { state.told_promotion = promotion; });
    return promotion;
}

/// That which this host was told of before it began. A host that runs only since then gives it one.
std::string name_of_ended_promotion(const ocf::Call& call)
{
    const auto& state = read_agent_state(call.environment.resource);
    return told_promotion(state).host == call.environment.lists.promote.front()
               ? state.told_promotion
               : note_promotion(call);
}

/// False when the cluster has told of another one since: to stop a statement may take long, and who
/// waits for that behind the lock must not undo what was done for the writer of today.
bool is_last_promotion(const ocf::Call& call, const std::string& promotion)
{
    return read_agent_state(call.environment.resource).told_promotion == promotion;
}

/// The writer gave the role up, or has ended.
void forget_writer(const ocf::Call& call)
{
    const auto& lists = call.environment.lists;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        for (const auto* list : {&lists.demote, &lists.stop}) {
            if (std::ranges::find(*list, state.writer) != list->end()) {
                state.writer.clear();
            }
        }
    });
}

/// The writer is about to go: the time counts from here when it was lost.
void note_time(const ocf::Call& call)
{
    const auto& lists = call.environment.lists;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        for (const auto* list : {&lists.demote, &lists.stop}) {
            if (std::ranges::find(*list, state.writer) != list->end()) {
                state.noticed_at_ms = wall_clock_ms();
            }
        }
    });
}

/// The writer notes what a host that has stopped can have at most. Right here, although that aborts
/// the transition: the host may be started next, and acknowledge then what is not noted.
void note_departures(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    const auto& environment = call.environment;
    if (settings.durability != model::Durability::lossless ||
        read_agent_state(environment.resource).writer != environment.node) {
        return;
    }
    // A server that hangs would hold up the failover, which waits for this.
    auto server = connect_local(settings, call.deadline.within(settings.login_timeout()));
    auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(std::move(server).error());
    if (!facts || facts->read_only) {
        return;
    }
    const ClusterMemory memory(environment.resource);
    for (const auto& host : environment.lists.stop) {
        if (auto noted = memory.write_departure(host, facts->executed, call.deadline); !noted) {
            log::warning(noted.error().message);
        }
    }
}

/// Nobody writes any more. Once its source's host has been gone for a while the receiver sits in an
/// attempt to connect, and takes seconds to stop; the first commits of the new writer would wait
/// for it.
void stop_receiving(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& next_writer,
    const std::string& promotion)
{
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    auto server = connect_local(settings, call.deadline);
    auto facts =
        server ? (*server)->read_facts() : Result<model::ServerFacts>(std::move(server).error());
    const bool follows_former = lock && is_last_promotion(call, promotion) && facts &&
                                facts->uses_gtid && facts->read_only && facts->link &&
                                !is_address_of(settings, facts->link->source_host, next_writer);
    if (!follows_former) {
        return;
    }
    forget_followed(call.environment.resource); // nobody may tell of the new writer
    if (stop_receiver_at_once(**server) &&
        !contains(call.environment.lists.demote, call.environment.node)) {
        turn_early(call, settings, **server, *facts, next_writer);
    }
}

/// What this host received before a restart, and only it may have. At its start it was to follow a
/// writer that was lost then.
void apply_for_next_writer(
    const ocf::Call& call, const Settings& settings, const std::string& next_writer)
{
    auto server = connect_local(settings, call.deadline);
    if (server) {
        apply_what_was_received(call, settings, **server, next_writer);
    }
}

void follow(const ocf::Call& call, const Settings& settings, const std::string& writer)
{
    if (current_order(call).kind == model::AdminOrder::Kind::offline) {
        log::info("set offline by an operator: replication stays stopped");
        return;
    }
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    if (!lock) {
        log::error(lock.error().message);
        return;
    }
    auto server = connect_local(settings, call.deadline);
    auto following = server ? follow_writer(call, settings, **server, writer)
                            : Result<>(std::move(server).error());
    if (!following) {
        log::error(following.error().message);
        return;
    }
    log::notice(cat(call.environment.node, " follows ", writer));
    judge_at_once(call, settings); // a host that waited for this gets its readers now
}

/// True for the first process of this host that sees the writer of the promotion open.
bool take_on(const std::string& resource, const std::string& promotion)
{
    bool is_first = false;
    update_agent_state(resource, [&](AgentState& state) {
        is_first = state.settled_promotion != promotion;
        if (state.told_promotion == promotion) { // an outdated one would hide the last one
            state.settled_promotion = promotion;
        }
    });
    return is_first;
}

/// The writer of the promotion has opened.
void settle_behind(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& writer,
    const std::string& promotion)
{
    if (!take_on(call.environment.resource, promotion)) {
        return;
    }
    if (remember_writer(call, writer, promotion) && find_server(settings)) {
        follow(call, settings, writer);
    }
    keep_history(call.environment.resource, writer);
}

/// Another host is about to become the writer. Its first commits may wait for a replica, and the
/// cluster tells of the promotion some time after it: so this host follows as soon as the other one
/// says that it has opened.
void turn_to_next_writer(const ocf::Call& call)
{
    const auto& promote = call.environment.lists.promote;
    const auto settings = settings_of(call.parameters);
    if (promote.empty() || promote.front() == call.environment.node) {
        return;
    }
    const auto& resource = call.environment.resource;
    const auto promotion = note_promotion(call);
    if (!find_server(settings)) {
        return;
    }
    const auto& writer = promote.front();
    log::failure(run_in_background("mmm-follower", {}, [=] {
        make_haste();
        const auto last = ClusterMemory(resource).read_opening(writer, call.deadline);
        stop_receiving(call, settings, writer, promotion);
        apply_for_next_writer(call, settings, writer);
        if (last && wait_for_next_opening(call, writer, *last, Deadline::after(opening_budget))) {
            settle_behind(call, settings, writer, promotion);
        }
    }));
}

/// As a rule the process that has waited for it since before the promotion is at it. Pacemaker's
/// next actions wait until this notification is through on every host, so what is left goes on
/// behind it.
void follow_new_writer(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto writer = call.environment.lists.promote.front();
    const auto promotion = name_of_ended_promotion(call);
    if (writer == call.environment.node) {
        log::failure(keep_first_record(resource));
        return;
    }
    if (read_agent_state(resource).settled_promotion == promotion) {
        return;
    }
    const auto settings = settings_of(call.parameters);
    auto begun = run_in_background("mmm-follower", {}, [=] {
        if (wait_for_opening(call, writer, Deadline::after(opening_budget))) {
            settle_behind(call, settings, writer, promotion);
        } else {
            log::notice(
                cat(writer, " has not opened: its promotion has failed, nobody follows it"));
        }
    });
    if (!begun) {
        log::error(begun.error().message);
    }
}

/// A host that came back has found out by now what it had that nobody else has.
void hear_of_losses(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    auto begun = run_in_background("mmm-recorder", {}, [=] { collect_losses(resource); });
    if (!begun) {
        log::warning(begun.error().message);
    }
}

/// Scores are dampened. When the other master is back within that time, the cluster still has the
/// scores from before the move, and would give the role back.
void keep_new_role(const ocf::Call& call)
{
    constexpr std::int64_t is_new_for_ms = 5000;
    const auto& environment = call.environment;
    if (read_agent_state(environment.resource).writer != environment.node) {
        return;
    }
    const auto own = last_own_record(environment.resource);
    if (own && wall_clock_ms() - own->opened_at_ms < is_new_for_ms) {
        log::failure(claim_writers_score(call));
    }
}

} // namespace

/// The cluster ignores how a notification ends: what fails here is in the log, and the monitor
/// tries again and reports it.
ocf::Outcome notify(const ocf::Call& call)
{
    const auto& environment = call.environment;
    const auto& operation = environment.notify_operation;
    if (environment.notify_type != "post") {
        note_time(call);
        if (operation == "promote") {
            turn_to_next_writer(call);
        } else if (operation == "start") {
            pause_ring(call);
        }
    } else if (operation == "stop") {
        forget_writer(call);
        note_departures(call);
    } else if (operation == "demote") {
        forget_writer(call);
    } else if (operation == "promote" && !environment.lists.promote.empty()) {
        follow_new_writer(call);
    } else if (operation == "start") {
        keep_new_role(call);
        hear_of_losses(call);
    }
    return ocf::Outcome::success();
}

} // namespace mmm::mysql
