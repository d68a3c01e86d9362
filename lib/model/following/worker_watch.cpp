// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/worker_watch.h"

#include "lib/base/cat.h"
#include "lib/model/following/repair.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::int64_t first_pause_ms = 30'000;
constexpr std::int64_t longest_pause_ms = 3'600'000;
/// A trouble that returns within this time after a pause doubles the next pause.
constexpr std::int64_t relapse_ms = 60'000;
/// After a failure one thread gets this long to show that it keeps up.
constexpr std::int64_t trial_ms = 10'000;
constexpr std::int64_t shortest_measurement_ms = 900;
constexpr std::int64_t longest_measurement_ms = 15'000;
/// Seconds_Behind_Master counts whole seconds, so 1 may be no lag at all.
constexpr std::int64_t least_lag_seconds = 2;
constexpr std::uint64_t least_retries = 2;

std::int64_t lag_of(const ServerFacts& replica)
{
    if (!replica.link || replica.link->delay_seconds > 0) {
        return 0;
    }
    // The server does not know its lag while the source is gone, as in a failover.
    return replica.link->lag_seconds.value_or(replica.unapplied().empty() ? 0 : least_lag_seconds);
}

/// MariaDB drops its relay log when a thread starts while both stand still.
bool can_restart_applier(const ServerFacts& replica)
{
    return replica.read_only && replica.link &&
           (replica.family == ServerFamily::mysql || replica.link->receiver != Receiver::stopped);
}

/// Transactions a second since the last look. Empty if none has ended: a stop of the applier would
/// wait for the long transaction that it is in.
std::optional<std::uint64_t>
rate_since(const WorkerWatch& last, const ServerFacts& replica, std::int64_t now_ms)
{
    const auto passed_ms = now_ms - last.looked_at_ms;
    const auto applied = replica.executed.count_beyond(last.executed);
    if (last.looked_at_ms == 0 || passed_ms > longest_measurement_ms || applied == 0) {
        return std::nullopt;
    }
    return std::max<std::uint64_t>(applied * 1000 / static_cast<std::uint64_t>(passed_ms), 1);
}

WorkerDecision pause_workers(
    WorkerWatch watch,
    const Workers& workers,
    std::uint64_t rate,
    std::int64_t now_ms,
    std::string reason)
{
    if (watch.paused_setting.empty()) {
        const bool is_relapse =
            watch.changed_at_ms != 0 && now_ms - watch.changed_at_ms < relapse_ms;
        watch.pause_ms =
            is_relapse ? std::min(2 * watch.pause_ms, longest_pause_ms) : first_pause_ms;
        watch.paused_setting = workers.setting;
    }
    watch.changed_at_ms = now_ms;
    watch.parallel_rate = rate;
    watch.was_slower = false;
    watch.looked_at_ms = 0; // the restart of the applier would count against one thread
    return {WorkerChange::pause, std::move(watch), std::move(reason), workers.serial_setting};
}

WorkerDecision resume_workers(WorkerWatch watch, bool was_slower, std::int64_t now_ms)
{
    watch.changed_at_ms = now_ms;
    watch.was_slower = was_slower;
    watch.looked_at_ms = 0;
    return {
        WorkerChange::resume,
        watch,
        was_slower ? "one thread does not keep up" : "the host has caught up",
        watch.paused_setting,
        watch.paused_hash_scan};
}

WorkerDecision
answer_failure(int error, const Workers& workers, WorkerWatch watch, std::int64_t now_ms)
{
    constexpr std::array errors_of_hash_scan{1032, 1062};
    if (workers.is_parallel) {
        return pause_workers(
            std::move(watch), workers, 0, now_ms, cat("a worker has stopped with error ", error));
    }
    if (workers.hash_scan.empty() || !std::ranges::contains(errors_of_hash_scan, error)) {
        return {WorkerChange::none, std::move(watch)};
    }
    watch.paused_hash_scan = workers.hash_scan;
    auto decision = pause_workers(
        std::move(watch),
        workers,
        0,
        now_ms,
        cat("one thread has stopped with error ", error, ", and now finds rows without HASH_SCAN"));
    decision.row_search = "INDEX_SCAN,TABLE_SCAN";
    return decision;
}

} // namespace

bool may_have_failed_in_parallel(const ServerFacts& replica)
{
    const auto& link = replica.link;
    if (!link || link->applier_running || link->applier_errno == 0) {
        return false;
    }
    const auto found = diagnose(replica);
    return !has_logged_next_gtid(replica) && found.repair != Repair::fetch_again &&
           (!found.defect || found.defect->kind != Defect::Kind::damage);
}

bool needs_look_at_workers(const ServerFacts& replica, const WorkerWatch& watch)
{
    return can_restart_applier(replica) &&
           (may_have_failed_in_parallel(replica) ||
            (replica.link->applier_running &&
             (!watch.paused_setting.empty() || lag_of(replica) >= least_lag_seconds)));
}

WorkerDecision decide_workers(
    const ServerFacts& replica, const Workers& workers, WorkerWatch watch, std::int64_t now_ms)
{
    // The pause has ended, or somebody has set another value.
    if (!workers.hash_scan.empty()) {
        watch.paused_hash_scan.clear();
    }
    if (workers.setting != workers.serial_setting ||
        (watch.paused_setting == workers.setting && watch.paused_hash_scan.empty())) {
        watch.paused_setting.clear();
    }
    if (!needs_look_at_workers(replica, watch)) {
        return {WorkerChange::none, std::move(watch)};
    }
    if (may_have_failed_in_parallel(replica)) {
        return answer_failure(replica.link->applier_errno, workers, std::move(watch), now_ms);
    }
    if (watch.looked_at_ms != 0 && now_ms - watch.looked_at_ms < shortest_measurement_ms) {
        return {WorkerChange::none, std::move(watch)};
    }
    const auto last = watch;
    const auto rate = rate_since(last, replica, now_ms);
    const auto lag = lag_of(replica);
    const auto since_ms = now_ms - watch.changed_at_ms;
    watch.looked_at_ms = now_ms;
    watch.executed = replica.executed;
    watch.retries = workers.retries;
    watch.lag_seconds = lag;
    if (watch.paused_setting.empty()) {
        const bool was_tried = watch.was_slower && since_ms < relapse_ms;
        if (workers.is_parallel && rate && !was_tried &&
            workers.retries >= last.retries + least_retries) {
            return pause_workers(
                std::move(watch),
                workers,
                *rate,
                now_ms,
                cat("the host is behind, and its workers have retried ",
                    workers.retries - last.retries,
                    " transactions"));
        }
    } else if (lag < least_lag_seconds) {
        if (since_ms >= watch.pause_ms) {
            return resume_workers(std::move(watch), false, now_ms);
        }
    } else if (
        rate && (watch.parallel_rate != 0 ? *rate < watch.parallel_rate
                                          : since_ms >= trial_ms && lag > last.lag_seconds)) {
        return resume_workers(std::move(watch), true, now_ms);
    }
    return {WorkerChange::none, std::move(watch)};
}

} // namespace mmm::model
