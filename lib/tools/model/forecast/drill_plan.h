// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a drill may begin, and what its probe has found. Pure.
#pragma once

#include "lib/tools/model/forecast/loss_forecast.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace mmm::model {

enum class DrillKind {
    move, ///< a planned move
    kill, ///< SIGKILL to the writer's server
    fence ///< the writer's host is fenced
};

/// The role leaves `writer` for `successor`, and is moved back.
struct DrillPlan {
    DrillKind kind = DrillKind::move;
    std::string role;
    std::string writer;
    std::string successor;
    std::string address; ///< of the role; empty when clients come another way

    bool operator==(const DrillPlan&) const = default;
};

/// `forecast` is that of the loss of the writer, `node` the one on which the drill runs.
/// Errors: refused, with the reason and the next step.
Result<DrillPlan> plan_drill(
    DrillKind kind,
    const LossSituation& now,
    const LossForecast& forecast,
    const std::string& node);

/// The one of an account's privileges with which it could write to a closed server; empty for none.
std::string privilege_beyond_read_only(const std::vector<std::string>& privileges);

/// A write of the probe that was acknowledged.
struct ProbeWrite {
    std::uint64_t number = 0;
    std::int64_t at_ms = 0; ///< of a clock that is never set
};

/// The longest time between two of these, which are in the order of time.
std::chrono::milliseconds longest_pause(std::span<const ProbeWrite> writes);

/// The numbers of those that are not among `rows`.
std::vector<std::uint64_t>
missing_writes(std::span<const ProbeWrite> writes, std::vector<std::uint64_t> rows);

struct DrillStep {
    std::string what; ///< "move", "kill", "fence", or "return" of the host that was hit
    std::string from; ///< the writer before
    std::string to;   ///< the writer afterwards; empty for none
    /// Nothing when writes did not come back.
    std::optional<std::chrono::milliseconds> without_writes;
    /// Those that were not missing before; nothing when the rows could not be read.
    std::optional<std::uint64_t> lost;
};

struct DrillResult {
    DrillPlan plan;
    std::int64_t begun_at = 0; ///< seconds since the epoch
    std::string way;           ///< address and port of the probe's writes
    std::vector<DrillStep> steps;
    std::uint64_t failed_requests = 0; ///< of a client that connects for each request
    std::uint64_t acknowledged = 0;
    std::string writer;                ///< in the end; empty for none
    std::vector<std::string> problems; ///< why it failed or ended early, with the next steps

    /// Of all steps; nothing when one of them does not know.
    [[nodiscard]] std::optional<std::uint64_t> lost() const;

    [[nodiscard]] bool has_passed() const { return problems.empty() && lost() == 0U; }
};

} // namespace mmm::model
