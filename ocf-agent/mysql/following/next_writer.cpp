// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/next_writer.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/early_turn.h"
#include "ocf-agent/mysql/following/reconcile.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/openings.h"
#include "ocf-agent/mysql/memory/recorder.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <chrono>

namespace mmm::mysql {

namespace {

/// A new writer says that it has opened within milliseconds.
constexpr std::chrono::seconds opening_budget{10};

/// A server must not acknowledge commits before its start has told the cluster that it is back.
bool has_started_server(const Settings& settings)
{
    return find_server(settings) && !is_job_running(settings.resource, jobs::start);
}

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
    log::failure(change_role(call.environment.resource, [&](model::Role& role) {
        holds = role.told_promotion == promotion && role.writer != call.environment.node;
        if (holds) {
            role.hears_of(writer);
        }
    }));
    return holds;
}

/// Gives the promotion a name, and makes it the last one that this host was told of.
std::string note_promotion(const ocf::Call& call)
{
    auto promotion = promotion_of(call.environment.lists.promote.front());
    log::failure(change_role(
        call.environment.resource, [&](model::Role& role) { role.told_promotion = promotion; }));
    return promotion;
}

/// That which this host was told of before it began. A host that runs only since then gives it one.
std::string name_of_ended_promotion(const ocf::Call& call)
{
    const auto& state = read_agent_state(call.environment.resource);
    return told_promotion(state).host == call.environment.lists.promote.front()
               ? state.role.told_promotion
               : note_promotion(call);
}

/// False when the cluster has told of another one since: to stop a statement may take long, and who
/// waits for that behind the lock must not undo what was done for the writer of today.
bool is_last_promotion(const ocf::Call& call, const std::string& promotion)
{
    return read_agent_state(call.environment.resource).role.told_promotion == promotion;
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
    const bool follows_former =
        lock && is_last_promotion(call, promotion) && facts && facts->uses_gtid &&
        facts->read_only && facts->link &&
        (facts->link->has_limit || !is_address_of(settings, facts->link->source_host, next_writer));
    if (!follows_former) {
        return;
    }
    forget_followed(call.environment.resource); // nobody may tell of the new writer
    log::failure(change_role(call.environment.resource, [](model::Role& role) {
        if (model::is_outside(role.writer)) { // the next writer needs acknowledgements
            role.writer.clear();
        }
    }));
    if (stop_replica(**server, Threads::receiver) &&
        read_agent_state(settings.resource).host.state != model::HostState::admin_offline &&
        (facts->link->has_limit ||
         !contains(call.environment.lists.demote, call.environment.node))) {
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

void follow(const ocf::Call& call, const Settings& settings)
{
    auto server = connect_local(settings, call.deadline);
    const auto follows = server ? reconcile_with_news(call, settings, **server) : server.error();
    if (!follows) {
        log::warning(follows.error().message); // the monitor tries again
    } else if (*follows) {
        log::notice(
            cat(call.environment.node,
                " replicates from ",
                read_agent_state(settings.resource).role.followed));
        judge_at_once(call, settings); // a host that waited for this gets its readers now
    }
}

/// True for the first process of this host that sees the writer of the promotion open.
bool take_on(const std::string& resource, const std::string& promotion)
{
    bool is_first = false;
    log::failure(change_role(resource, [&](model::Role& role) {
        is_first = role.settled_promotion != promotion;
        if (role.told_promotion == promotion) { // an outdated one would hide the last one
            role.settled_promotion = promotion;
        }
    }));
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
    if (remember_writer(call, writer, promotion) && has_started_server(settings)) {
        follow(call, settings);
    }
    keep_history(call.environment.resource, writer);
}

} // namespace

void turn_to_next_writer(const ocf::Call& call)
{
    const auto& promote = call.environment.lists.promote;
    const auto settings = settings_of(call.parameters);
    if (promote.empty() || promote.front() == call.environment.node) {
        return;
    }
    const auto promotion = note_promotion(call);
    if (!has_started_server(settings)) {
        return;
    }
    const auto& writer = promote.front();
    const auto turn = [=](Deadline) {
        const auto last = TermStore(settings).read_opening(writer, call.deadline);
        stop_receiving(call, settings, writer, promotion);
        apply_for_next_writer(call, settings, writer);
        if (last && wait_for_next_opening(call, writer, *last, Deadline::after(opening_budget))) {
            settle_behind(call, settings, writer, promotion);
        }
        return Result<>();
    };
    log::failure(start_job(settings.resource, jobs::next_writer, turn, IfRunning::overlap));
}

void follow_new_writer(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto writer = call.environment.lists.promote.front();
    const auto promotion = name_of_ended_promotion(call);
    if (writer == call.environment.node ||
        read_agent_state(resource).role.settled_promotion == promotion) {
        return;
    }
    const auto settings = settings_of(call.parameters);
    const auto settle = [=](Deadline) {
        if (wait_for_opening(call, writer, Deadline::after(opening_budget))) {
            settle_behind(call, settings, writer, promotion);
        } else {
            log::notice(formatted(
                "not switching to {}, because its promotion did not make it writable", writer));
        }
        return Result<>();
    };
    log::failure(start_job(resource, jobs::new_writer, settle, IfRunning::overlap));
}

} // namespace mmm::mysql
