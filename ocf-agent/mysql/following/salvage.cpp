// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/salvage.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/host/host_progress.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/long_relay_log.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <algorithm>
#include <chrono>
#include <optional>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// The start of the last writer, which has everything, may wait for this one.
constexpr milliseconds patience_with_salvage{10000};
constexpr milliseconds salvage_interval{5000};
/// A stop waits for its end.
constexpr std::chrono::hours longest_statement{24};
constexpr std::chrono::milliseconds salvage_pause{500};

/// No writer lives that has what this host received, and this one is not about to become it.
bool lacks_a_writer(const ocf::Call& call)
{
    const auto& lists = call.environment.lists;
    const auto ends = [&](const std::string& host) {
        return std::ranges::contains(lists.stop, host);
    };
    const bool comes = std::ranges::contains(lists.promote, call.environment.node);
    return call.environment.promotable && !comes && std::ranges::all_of(lists.promoted, ends);
}

/// The last writer is another host, and the source of this one. What another host sent was decided
/// about when somebody took over from that one; with durability=available perhaps without asking
/// this host, and what only it has can still be kept.
bool replicated_from_last_writer(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto record = TermStore(settings).read_last(call.deadline.within(tool_budget));
    if (!record || !*record || (*record)->writer == call.environment.node) {
        return false;
    }
    const auto is_source = [&](const std::string& writer) {
        const auto address = host_address(settings, writer);
        return facts.link && address && facts.link->source_host == *address;
    };
    return !model::needs_proof((*record)->durability) && !model::is_outside((*record)->writer)
               ? std::ranges::any_of(settings.masters, is_source)
               : is_source((*record)->writer);
}

/// By position and without its receiver: only apply_relay_log() leaves a link like that.
bool is_salvaging(const model::ServerFacts& facts)
{
    return facts.uses_gtid && facts.link && !facts.link->uses_gtid &&
           facts.link->receiver == model::Receiver::stopped;
}

/// One look in time. True when there is nothing left to wait for.
bool end_when_applied(
    const ocf::Call& call, db::Server& server, const model::HostProgress& progress)
{
    static_cast<void>(server.wait_until_applied(progress.goal, Deadline::after(salvage_interval)));
    const auto lock =
        lock_replication(call.environment.resource, Deadline::after(salvage_interval));
    const auto facts = server.read_facts();
    if (!lock || !facts) {
        return false;
    }
    // Not is_salvaging(): somebody may have typed START SLAVE. By position the receiver gets
    // nothing.
    if (!facts->link || facts->link->uses_gtid) {
        return true; // somebody else has ended it
    }
    if (model::progress_of(progress, *facts, wall_clock())) {
        return false;
    }
    auto ended = stop_replica(server, Threads::both);
    if (ended && facts->executed.covers(progress.goal)) {
        ended = server.forget_source();
    }
    if (!ended) {
        log::warning(ended.error().message);
    }
    return true;
}

/// Until the applier is through or has failed, or the server has ended.
void wait_for_salvage(
    const ocf::Call& call, const Settings& settings, const model::HostProgress& progress)
{
    for (bool through = false; !through;) {
        auto server =
            connect_local(settings, Deadline::after(3 * salvage_interval), salvage_interval);
        if (!server && server.error().code == Errc::unreachable) {
            return;
        }
        through = server && end_when_applied(call, **server, progress);
        if (!through) {
            pause_for(salvage_pause); // a refusal comes at once
        }
    }
    auto now = call; // it may have taken longer than any action may
    now.deadline = Deadline::after(call.environment.timeout);
    static_cast<void>(look_and_judge(now, settings, {})); // it may be promoted now
}

/// The start has more to do than to wait for this.
Result<> go_on_in_background(
    const ocf::Call& call, const Settings& settings, const model::HostProgress& progress)
{
    update_agent_state(
        call.environment.resource, [&](AgentState& state) { state.progress = progress; });
    log::notice(cat(call.environment.node, " is not promoted yet, it ", model::describe(progress)));
    return end_salvage_in_time(call, settings, progress);
}

/// True if the host answers and has the transactions, applied or not.
bool is_held_by(
    const ocf::Call& call,
    const Settings& settings,
    const std::string& host,
    const model::Transactions& pending)
{
    const auto seen = observe_hosts(settings, {host}, call.deadline.within(peer_budget));
    return seen.front().facts && seen.front().facts->held().covers(pending);
}

Result<> apply_kept_relay_log(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::string& next_writer)
{
    const auto lock = lock_replication(call.environment.resource, call.deadline);
    RETURN_IF_ERROR(lock);
    const auto& node = call.environment.node;
    const auto seen = observe_local(settings, node, server);
    // Before each promotion, too, when clients wait: the cluster is asked last.
    if (!seen.facts || !seen.facts->link || !seen.facts->link->stands_still() ||
        !replicated_from_last_writer(call, settings, *seen.facts)) {
        return {};
    }
    const auto read = observe_with_relay_log(
        call, settings, server, [=](const ocf::Call& later, db::Server& knowing) {
            apply_what_was_received(later, settings, knowing, next_writer);
        });
    if (!read) {
        return read.error().code == Errc::conflict ? Result<>() : read.error();
    }
    const auto& self = *read;
    const auto plan = model::plan_salvage(self);
    if (!plan || (!next_writer.empty() &&
                  is_held_by(call, settings, next_writer, self.facts->unapplied()))) {
        return {};
    }
    auto in_time = call;
    in_time.deadline =
        call.deadline.within(std::min(patience_with_salvage, call.environment.timeout / 3));
    auto done = run_plan(*plan, in_time, settings, server);
    if (done) {
        return {};
    }
    const auto facts = server.read_facts();
    const auto work =
        facts ? model::progress_of(
                    {.since = wall_clock(), .goal = self.facts->unapplied(), .goal_place = {}},
                    *facts,
                    wall_clock())
              : std::nullopt;
    if (work) {
        return go_on_in_background(call, settings, *work);
    }
    static_cast<void>(
        stop_replica(server, Threads::both)); // it stands still again, and keeps the rest
    return std::move(done).error();
}

} // namespace

void apply_what_was_received(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::string& next_writer)
{
    if (!lacks_a_writer(call) || current_order(call).kind == model::AdminOrder::Kind::offline ||
        read_agent_state(call.environment.resource).role.quarantine) {
        return;
    }
    if (auto applied = apply_kept_relay_log(call, settings, server, next_writer); !applied) {
        log::warning(
            std::move(applied)
                .error()
                .during("could not apply the transactions received before the restart")
                .message);
    }
}

void apply_after_start(
    ocf::Call call,
    const Settings& settings,
    db::Server& server,
    const std::string& last_writer,
    bool is_late)
{
    // The cluster counts a host as promoted whose promotion was refused, perhaps for want of this
    // very relay log. No further promotion, and so no notification, follows a refusal.
    auto& lists = call.environment.lists;
    const bool may_live =
        is_late || (contains(lists.promoted, last_writer) && !contains(lists.stop, last_writer));
    const bool is_certain = !is_late && may_live && !contains(lists.demote, last_writer);
    if (is_certain || last_writer.empty() || model::is_outside(last_writer)) {
        apply_what_was_received(call, settings, server);
        return;
    }
    lists.promoted.clear();
    apply_what_was_received(call, settings, server, may_live ? last_writer : "");
}

Result<> end_salvage_in_time(
    const ocf::Call& call, const Settings& settings, const model::HostProgress& progress)
{
    const auto wait = [=](Deadline) {
        wait_for_salvage(call, settings, progress);
        return Result<>();
    };
    return start_job(settings.resource, jobs::salvage, wait, IfRunning::overlap);
}

void resume_salvage(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    if (!is_salvaging(facts) || !facts.link->applier_running ||
        read_agent_state(resource).progress || !lock_replication(resource, Deadline::after({}))) {
        return; // somebody is at it
    }
    const auto resume = [=](Deadline) -> Result<> {
        auto now = call;
        now.deadline = Deadline::after(longest_statement);
        const auto server = connect_local(settings, now.deadline);
        RETURN_IF_ERROR(server);
        {
            const auto lock = lock_replication(resource, Deadline::after(salvage_interval));
            RETURN_IF_ERROR(lock);
            RETURN_IF_ERROR(halt_salvage(now, **server));
        }
        now.deadline = Deadline::after(call.environment.timeout);
        apply_what_was_received(now, settings, **server);
        return {};
    };
    log::failure(start_job(resource, jobs::salvage, resume, IfRunning::overlap));
}

Result<bool> end_needless_salvage(
    const ocf::Call& call,
    db::Server& server,
    const model::ServerFacts& self,
    const model::HostFacts& writer)
{
    const auto& resource = call.environment.resource;
    const auto work = read_agent_state(resource).progress;
    const bool is_open = writer.can_be_followed();
    if (!is_salvaging(self) || !is_open || (work && !writer.facts->executed.covers(work->goal))) {
        return false;
    }
    RETURN_IF_ERROR(stop_replica(server, Threads::both));
    update_agent_state(resource, [](AgentState& state) { state.progress.reset(); });
    return true;
}

std::optional<model::Transactions>
held_during_salvage(const std::string& resource, const model::ServerFacts& facts)
{
    if (!is_salvaging(facts) || !facts.link->applier_running) {
        return facts.held();
    }
    const auto work = read_agent_state(resource).progress;
    return work ? std::optional(facts.held().merged_with(work->goal)) : std::nullopt;
}

Result<> halt_salvage(const ocf::Call& call, db::Server& server)
{
    const auto facts = server.read_facts();
    if (!facts || !is_salvaging(*facts) || !facts->link->applier_running ||
        read_agent_state(call.environment.resource).progress) {
        RETURN_IF_ERROR(facts);
        return {};
    }
    return stop_replica(server, Threads::both);
}

} // namespace mmm::mysql
