// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/version_standing.h"

#include "lib/model/server/version_rule.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace mmm::model {

namespace {

/// The time-out that the documents give the action start.
constexpr std::int64_t longest_wait_for_start_ms = 120000;
/// A score reaches the scheduler a second after it was written. The master that was waited for is
/// AWAITING_RECOVERY then, and would lose against this host, which is ONLINE by now.
constexpr std::int64_t head_start_ms = 3000;
/// A longer crash recovery costs more than the other master needs to catch up.
constexpr std::int64_t longest_wait_for_last_writer_ms = 30000;

bool is_left_behind(std::string_view version, std::string_view writers_version)
{
    return can_follow(series_of_version(version), series_of_version(writers_version)) ==
           CanFollow::no;
}

int count_older_series(std::string_view own_version, const ToldVersions& others)
{
    std::set<std::optional<ServerSeries>> older;
    for (const auto* versions : {&others.running, &others.starting}) {
        for (const auto& [host, version] : *versions) {
            if (is_left_behind(version, own_version)) {
                older.insert(series_of_version(version));
            }
        }
    }
    return static_cast<int>(older.size());
}

/// Masters of different families would wait for each other, so the other one must be followed by
/// this one.
std::string older_starting_master(std::string_view own_version, const HostVersions& starting)
{
    for (const auto& [host, version] : starting) {
        if (is_left_behind(version, own_version) && !is_left_behind(own_version, version)) {
            return host;
        }
    }
    return {};
}

/// Empty when its start has failed, or when this host cannot follow its version. A host that boots
/// slowly has told nothing yet.
std::string present_last_writer(std::string_view own_version, const ToldVersions& others)
{
    for (const auto* versions : {&others.running, &others.starting}) {
        if (const auto told = versions->find(others.last_writer); told != versions->end()) {
            const bool can_be_followed =
                series_of_version(told->second) && !is_left_behind(own_version, told->second);
            return can_be_followed ? others.last_writer : "";
        }
    }
    return others.last_writer;
}

} // namespace

VersionStanding judge_versions(
    VersionStanding before,
    std::string_view own_version,
    const ToldVersions& others,
    bool writer_known,
    std::int64_t now_ms)
{
    auto standing = std::move(before);
    const auto starting = older_starting_master(own_version, others.starting);
    const auto last_writer = present_last_writer(own_version, others);
    if (standing.asked_at_ms == 0) {
        standing.awaits_last_writer = starting.empty();
        standing.awaited = starting.empty() ? last_writer : starting;
        standing.awaited_until_ms = now_ms + (starting.empty() ? longest_wait_for_last_writer_ms
                                                               : longest_wait_for_start_ms);
    } else if (standing.awaits_last_writer) {
        standing.awaited = standing.awaited == last_writer ? last_writer : "";
    } else if (starting.empty()) {
        standing.awaited_until_ms = std::min(standing.awaited_until_ms, now_ms + head_start_ms);
    }
    if (standing.awaited.empty() || writer_known || now_ms >= standing.awaited_until_ms) {
        standing.awaited.clear();
        standing.awaited_until_ms = 0;
        standing.awaits_last_writer = false;
    }
    standing.older_series = count_older_series(own_version, others);
    standing.asked_at_ms = now_ms;
    return standing;
}

int place_among_masters(int place_in_list, int masters, const VersionStanding& standing)
{
    return place_in_list + (masters * standing.older_series);
}

} // namespace mmm::model
