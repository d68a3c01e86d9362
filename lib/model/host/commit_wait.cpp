// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// After a failover that leaves no replica, status is only a warning for about 6 s, until commits
// are seen to wait. MySQL counts one waiting commit per group, so the reported number can be too
// low.
#include "lib/model/host/commit_wait.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <tuple>

namespace mmm::model {

namespace {

constexpr std::chrono::milliseconds shortest_wait{3000};
/// A commit that computes also pauses for seconds, and the first samples may fall into a pause.
constexpr std::chrono::milliseconds wait_of_lone_commit{10000};
/// A large transaction needs time to reach the log and a replica. It gets less of it when other
/// clients' commits wait behind it.
constexpr std::chrono::milliseconds wait_behind_large_commit{10000};
constexpr std::chrono::milliseconds wait_of_lone_large_commit{60000};

/// In the order of CommitWait::Cause.
constexpr std::array<std::string_view, 5> cause_words{
    "no_replica", "silent_replica", "lock", "unknown", "large_commit"};

/// While commits wait for a replica, further ones still enter the binary log.
std::string progress_mark(const ServerFacts& facts)
{
    if (facts.semi_sync.waiting > 0) {
        return cat("acknowledged ", facts.semi_sync.acknowledged);
    }
    return facts.binlog_place.known() ? facts.binlog_place.to_text()
                                      : cat("at ", facts.executed.to_text());
}

std::optional<CommitWait> find_commit_wait(const CommitWatch& watch, const CommitLook& look)
{
    using Cause = CommitWait::Cause;
    const auto& semi_sync = look.facts.semi_sync;
    auto lasted = std::chrono::milliseconds(watch.unacknowledged_ms(look.facts, look.uptime_ms));
    auto cause = nobody_acknowledges(semi_sync) ? Cause::no_replica : Cause::silent_replica;
    if (semi_sync.waiting == 0) {
        if (!look.stalled) {
            return watch.wait;
        }
        // One list proves little. A session's time is that of its whole statement, which may just
        // have reached its commit; and clients that give up and try again are never old.
        const bool has_lasted = look.stalled->sessions > 0 && watch.stalled_since_ms != 0;
        lasted =
            std::chrono::milliseconds(has_lasted ? look.uptime_ms - watch.stalled_since_ms : 0);
        if (look.stalled->wait_for_lock) {
            lasted = std::max<std::chrono::milliseconds>(lasted, look.stalled->longest);
        }
        cause = look.stalled->wait_for_lock ? Cause::lock : Cause::unknown;
    }
    const bool is_large = look.stalled && look.stalled->has_large_commit &&
                          cause != Cause::no_replica && cause != Cause::lock;
    const bool may_be_harmless = is_large ? !watch.wait || watch.wait->cause == Cause::unknown
                                          : !watch.wait && cause == Cause::unknown;
    if (lasted < (may_be_harmless ? tolerated_wait(*look.stalled) : shortest_wait)) {
        return std::nullopt;
    }
    auto wait = commit_wait_of(
        is_large ? Cause::large_commit : cause,
        look.stalled.value_or(StalledWrites()),
        lasted,
        look.now);
    wait.since = watch.wait ? watch.wait->since : wait.since;
    return wait;
}

} // namespace

std::string CommitWait::to_text() const
{
    return cat(
        "since=",
        since,
        ";cause=",
        cause_words.at(static_cast<std::size_t>(cause)),
        suspect.empty() ? "" : ";suspect=",
        encode_field(suspect));
}

std::optional<CommitWait> CommitWait::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    const auto since = parse_number<std::int64_t>(field(fields, "since"));
    if (!since) {
        return std::nullopt;
    }
    const auto* word = std::ranges::find(cause_words, field(fields, "cause"));
    return CommitWait{
        *since,
        word == cause_words.end() ? Cause::unknown : static_cast<Cause>(word - cause_words.begin()),
        printable(decode_field(field(fields, "suspect")))};
}

std::string describe(const CommitWait& wait)
{
    switch (wait.cause) {
    case CommitWait::Cause::no_replica:
        return "since no semi-sync replica is connected to acknowledge them";
    case CommitWait::Cause::silent_replica:
        return "since no replica acknowledges them, though the server counts one as connected";
    case CommitWait::Cause::lock:
        return "since a session holds a global read lock or a backup lock";
    case CommitWait::Cause::large_commit:
        return "behind a large transaction that is still being logged or sent to the replicas";
    case CommitWait::Cause::unknown:
        break;
    }
    return wait.suspect.empty() ? "and the server does not show why"
                                : cat("perhaps behind the statement of ", wait.suspect);
}

std::string session_of(const RunningStatement& statement)
{
    return cat("session ", statement.session, " of ", statement.client);
}

std::vector<RunningStatement>
suspects_of_stall(const StalledWrites& stalled, std::chrono::milliseconds lasted)
{
    // No inner lock outlasts a statement, so the holder's is at least as old as the wait. Servers
    // count in whole seconds.
    auto suspects = stalled.others;
    std::erase_if(suspects, [&](const RunningStatement& one) {
        return one.time + std::chrono::seconds(1) < lasted;
    });
    // One that is younger than a waiting commit probably waits for that commit's rows. Beside a
    // much older one, commits have gone through.
    std::ranges::stable_sort(suspects, {}, [&](const RunningStatement& one) {
        return std::tuple(!one.waits_for_client, one.time < stalled.longest, one.time);
    });
    return suspects;
}

CommitWait commit_wait_of(
    CommitWait::Cause cause,
    const StalledWrites& stalled,
    std::chrono::milliseconds lasted,
    std::int64_t now)
{
    const auto suspects = suspects_of_stall(stalled, lasted);
    return {
        now - std::chrono::duration_cast<std::chrono::seconds>(lasted).count(),
        cause,
        cause == CommitWait::Cause::unknown && !suspects.empty() ? session_of(suspects.front())
                                                                 : ""};
}

bool is_commit_computing(
    const StalledWrites& stalled, unsigned threads, std::chrono::milliseconds time)
{
    const auto least = std::chrono::floor<std::chrono::seconds>(time);
    return threads > std::ranges::count_if(stalled.others, [&](const RunningStatement& one) {
               return one.time >= least;
           });
}

std::chrono::milliseconds tolerated_wait(const StalledWrites& stalled)
{
    const bool is_lone = stalled.sessions <= 1;
    if (stalled.has_large_commit) {
        return is_lone ? wait_of_lone_large_commit : wait_behind_large_commit;
    }
    return is_lone && !stalled.wait_for_lock && !stalled.wait_for_replica ? wait_of_lone_commit
                                                                          : shortest_wait;
}

std::int64_t CommitWatch::unacknowledged_ms(const ServerFacts& facts, std::int64_t uptime_ms) const
{
    return facts.semi_sync.waiting > 0 && progress == progress_mark(facts)
               ? uptime_ms - unchanged_since_ms
               : 0;
}

bool needs_sessions(const CommitWatch& before, const ServerFacts& facts, std::int64_t uptime_ms)
{
    if (!facts.read_only && facts.semi_sync.waiting > 0) { // the commit may be a large one
        const bool is_known_as_small =
            before.wait && before.wait->cause != CommitWait::Cause::large_commit;
        return facts.semi_sync.replicas > 0 && !is_known_as_small &&
               before.unacknowledged_ms(facts, uptime_ms) > shortest_wait.count() / 2;
    }
    return !facts.read_only && before.progress == progress_mark(facts) &&
           (before.stalled_since_ms != 0 ||
            uptime_ms - before.listed_at_ms >= shortest_wait.count());
}

CommitWatch watch_commits(CommitWatch before, const CommitLook& look)
{
    if (look.facts.read_only) {
        return {};
    }
    if (auto progress = progress_mark(look.facts); progress != before.progress) {
        return {
            .progress = std::move(progress),
            .unchanged_since_ms = look.uptime_ms,
            .listed_at_ms = before.listed_at_ms};
    }
    auto seen = look;
    if (seen.stalled) {
        // The sessions are listed after the facts are read, and the large commit may end between.
        seen.stalled->has_large_commit |= before.was_large;
        before.was_large = seen.stalled->sessions > 0 && seen.stalled->has_large_commit;
    }
    before.wait = find_commit_wait(before, seen);
    if (look.stalled) {
        const auto began_ms = before.stalled_since_ms != 0
                                  ? before.stalled_since_ms
                                  : std::max(before.unchanged_since_ms, before.listed_at_ms);
        before.stalled_since_ms = look.stalled->sessions > 0 ? began_ms : 0;
        before.listed_at_ms = look.uptime_ms;
    }
    return before;
}

} // namespace mmm::model
