// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/warm_plan.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// A writer with fewer pages in its pool is moved at once, without warming.
constexpr std::uint64_t fewest_pages_to_warm = 2048; // 32 MiB

/// The gaps in the runs are read for nothing, and must not multiply the wait beyond this.
constexpr std::uint64_t most_reads_for_a_page = 4;

/// The server needs the rest for free pages, locks and its own replication.
std::uint64_t room_for_pages(const PoolCounts& pool)
{
    return pool.size * 85 / 100;
}

} // namespace

bool is_worth_warming(const PoolCounts& writer)
{
    return writer.used >= fewest_pages_to_warm;
}

int percent_to_list(const PoolCounts& writer, const PoolCounts& next)
{
    const auto percent = room_for_pages(next) * 100 / std::max<std::uint64_t>(writer.used, 1);
    return static_cast<int>(std::clamp<std::uint64_t>(percent, 1, 100));
}

LoadPlan plan_load(
    PageRuns listed,
    const Tablespaces& of_writer,
    const Tablespaces& of_next,
    const PoolCounts& next)
{
    std::map<std::uint32_t, std::string_view> names;
    for (const auto& [name, number] : of_writer) {
        names[number] = name;
    }
    std::erase_if(listed, [&](const PageRun& run) { return !names.contains(run.first.space); });
    std::ranges::stable_sort(listed, [](const PageRun& one, const PageRun& other) {
        return std::uint64_t{one.cached} * other.length > std::uint64_t{other.cached} * one.length;
    });
    std::uint64_t cached = 0;
    for (const auto& run : listed) {
        cached += run.cached;
    }
    // MariaDB takes its percentage of the whole pool, and so lists a little more than was asked.
    const auto room =
        std::min(room_for_pages(next) + next.size / 20, cached * most_reads_for_a_page);
    LoadPlan plan;
    std::uint64_t covered = 0;
    for (const auto& run : listed) {
        const auto there = of_next.find(names[run.first.space]);
        const auto length = std::min<std::uint64_t>(run.length, room - plan.pages);
        if (there == of_next.end() || length == 0) {
            continue;
        }
        const auto hits = run.cached * length / run.length;
        plan.runs.push_back(
            {{there->second, run.first.page},
             static_cast<std::uint32_t>(length),
             static_cast<std::uint32_t>(hits)});
        plan.pages += length;
        covered += hits;
    }
    plan.covered_percent = covered * 100 / std::max<std::uint64_t>(cached, 1);
    return plan;
}

} // namespace mmm::model
