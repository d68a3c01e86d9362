// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What would happen if hosts died now. Who takes over is the scheduler's word, and whether that
// host opens is plan_promotion()'s; this adds what neither looks at: quorum, fencing, and whether
// a replica is left for the commits. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/control/remark.h"
#include "lib/tools/model/forecast/loss_situation.h"
#include "lib/tools/model/forecast/outcome.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

enum class ProofForecast {
    not_needed, ///< nobody would be promoted
    holds,
    has_gaps, ///< durability=available opens all the same
    refused,
    unknown
};

struct TimeAway {
    std::chrono::milliseconds about{0};
    std::vector<std::string> parts;      ///< of that time, in words
    std::vector<std::string> unmeasured; ///< what comes on top
    bool needs_fencing = false;          ///< one of `unmeasured` is the fencing device's time
    /// The part of `about` in which the next writer applies its backlog.
    std::chrono::milliseconds backlog{0};

    /// "about 5 s plus fencing", "at least 40 s".
    [[nodiscard]] std::string in_brief() const;
};

struct LossForecast {
    std::vector<std::string> lost;
    Outcome outcome = Outcome::survives;
    std::string writer_before; ///< empty when there is none
    /// Whom the scheduler promotes, or leaves promoted; empty for nobody, and when that is unknown.
    std::string writer;
    bool is_scheduled = false; ///< the scheduler has answered
    std::vector<std::string> fenced;
    std::optional<VotesLeft> votes;
    ProofForecast proof = ProofForecast::not_needed;
    std::vector<std::string> proof_reasons; ///< in the agent's words
    /// Acknowledged writes that may be on the lost hosts only, a line each; nothing when unknown.
    std::optional<std::vector<std::string>> at_risk;
    std::optional<TimeAway> away; ///< nothing unless writes come back
    /// Why the outcome is not "survives", each with the next step.
    std::vector<Remark> objections;
    /// What is worth knowing though it does not change the outcome.
    std::vector<Remark> warnings;
};

/// The replica holds what the writer had.
bool has_received(const ServerFacts& replica, const ServerFacts& writer);

/// What the scheduler has to be told of such a loss.
struct LossQuestion {
    std::vector<std::string> failing; ///< the lost nodes that are not away already
    bool quorate = true;              ///< also where that is unknown, which the forecast then says

    bool operator==(const LossQuestion&) const = default;
};

LossQuestion question_of_loss(const LossSituation& now, const std::vector<std::string>& lost);

/// `lost` are nodes that die at the same moment, and stay away.
LossForecast forecast_loss(
    const LossSituation& now,
    const std::vector<std::string>& lost,
    const Result<Schedule>& schedule,
    LocalTime local_time);

/// The writer first. Also the nodes that only vote: their loss may cost the quorum.
std::vector<std::string> nodes_to_lose(const ClusterView& cluster, const MmmView& roles);

} // namespace mmm::model
