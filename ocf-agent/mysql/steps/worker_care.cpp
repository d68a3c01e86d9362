// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/worker_care.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/model/following/worker_watch.h"
#include "lib/node/agent_state.h"

#include <utility>

namespace mmm::mysql {

namespace {

/// A transaction that fails by itself has failed again by then.
constexpr std::chrono::milliseconds time_to_fail_again{300};
constexpr std::chrono::milliseconds worker_look_interval{1000};

/// True if the applier was restarted.
Result<bool>
change_workers(const std::string& resource, db::Server& server, const model::ServerFacts& facts)
{
    const auto before = read_agent_state(resource);
    if (!model::needs_look_at_workers(facts, before.workers)) {
        return false;
    }
    const auto workers = server.read_workers();
    RETURN_IF_ERROR(workers);
    const auto decision = model::decide_workers(facts, *workers, before.workers, uptime_ms());
    // Stored first: only this state knows the setting that has to come back.
    RETURN_IF_ERROR(
        change_agent_state(resource, [&](AgentState& state) { state.workers = decision.watch; }));
    if (decision.change == model::WorkerChange::none) {
        return false;
    }
    const bool pauses = decision.change == model::WorkerChange::pause;
    log::notice(
        cat(decision.reason,
            pauses ? ": applying one transaction at a time for a while"
                   : ": applying with parallel workers again"));
    forget_followed(resource);
    RETURN_IF_ERROR(server.restart_applier(decision));
    RETURN_IF_ERROR(
        change_role(resource, [&](model::Role& role) { role.followed = before.role.followed; }));
    return true;
}

} // namespace

void tend_workers(const std::string& resource, db::Server& server, model::ServerFacts& facts)
{
    // Twice at most: the workers pause, and then HASH_SCAN.
    for (bool goes_on = true; goes_on;) {
        const auto changed = change_workers(resource, server, facts);
        if (!changed) {
            log::warning(cat("could not change the parallel workers: ", changed.error().message));
        } else if (!*changed) {
            return;
        } else if (model::may_have_failed_in_parallel(facts)) {
            static_cast<void>(
                server.wait_until_applied(facts.unapplied(), Deadline::after(time_to_fail_again)));
        }
        auto now = server.read_facts();
        goes_on = changed && now && model::may_have_failed_in_parallel(*now);
        facts = std::move(now).value_or(facts);
    }
}

void retry_failed_worker(const std::string& resource, db::Server& server)
{
    if (auto facts = server.read_facts(); facts && model::may_have_failed_in_parallel(*facts)) {
        tend_workers(resource, server, *facts);
    }
}

Result<bool> wait_for_workers(
    const std::string& resource,
    db::Server& server,
    const model::Transactions& goal,
    Deadline deadline)
{
    for (;;) {
        auto applied = server.wait_until_applied(goal, deadline.within(worker_look_interval));
        if (!applied || *applied) {
            return applied;
        }
        auto facts = server.read_facts();
        RETURN_IF_ERROR(facts);
        tend_workers(resource, server, *facts);
        if (deadline.passed() || !facts->link || !facts->link->applier_running) {
            return false;
        }
    }
}

} // namespace mmm::mysql
