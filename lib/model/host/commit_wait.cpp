// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/commit_wait.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace mmm::model {

namespace {

constexpr std::chrono::milliseconds shortest_wait{3000};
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
    if (lasted < (is_large && !watch.wait ? tolerated_wait(*look.stalled) : shortest_wait)) {
        return std::nullopt;
    }
    const auto began = look.now - std::chrono::duration_cast<std::chrono::seconds>(lasted).count();
    return CommitWait{
        watch.wait ? watch.wait->since : began, is_large ? Cause::large_commit : cause};
}

} // namespace

std::string CommitWait::to_text() const
{
    return cat("since=", since, ";cause=", cause_words.at(static_cast<std::size_t>(cause)));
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
        word == cause_words.end() ? Cause::unknown
                                  : static_cast<Cause>(word - cause_words.begin())};
}

std::string_view describe(CommitWait::Cause cause)
{
    switch (cause) {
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
    return "and the server does not show why";
}

std::chrono::milliseconds tolerated_wait(const StalledWrites& stalled)
{
    if (!stalled.has_large_commit) {
        return shortest_wait;
    }
    return stalled.sessions > 1 ? wait_behind_large_commit : wait_of_lone_large_commit;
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
    before.wait = find_commit_wait(before, look);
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
