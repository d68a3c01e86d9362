// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides whether the next writer is warmed, and which pages it reads for that. Pure.
#pragma once

#include "lib/model/server/cached_pages.h"

#include <cstdint>

namespace mmm::model {

/// False for a writer whose pages any disk reads faster than the hosts could pass on their list.
bool is_worth_warming(const PoolCounts& writer);

/// How many percent of the writer's pages, the most recently used first, fit into the other pool.
int percent_to_list(const PoolCounts& writer, const PoolCounts& next);

struct LoadPlan {
    PageRuns runs; ///< with the next writer's numbers of the tablespaces
    std::uint64_t pages = 0;
    /// How many percent of the listed pages of tables are among them.
    std::uint64_t covered_percent = 0;
};

/// Takes the runs that have the fewest gaps, until the next writer's pool is full.
LoadPlan plan_load(
    PageRuns listed,
    const Tablespaces& of_writer,
    const Tablespaces& of_next,
    const PoolCounts& next);

} // namespace mmm::model
