// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the loss of each node would do. A thread calculates the forecasts, because each needs a run
// of Pacemaker's scheduler, and no request may wait for that.
#pragma once

#include "lib/tools/model/monitoring/cluster_snapshot.h"
#include "lib/tools/observe/observer.h"

#include <chrono>
#include <cstdint>
#include <future>
#include <optional>
#include <string>
#include <vector>

namespace mmm::monitoring {

struct Outlook {
    std::int64_t taken_at = 0;                    ///< of the input
    std::vector<model::LossForecast> losses = {}; ///< of each online node, the writer first
};

class LossOutlook {
public:
    /// The last forecasts, at once; begins new ones when they are due. Empty until the first are
    /// ready, and again after the writer or the state of a host has changed: an old forecast would
    /// mislead then.
    std::optional<Outlook> get(const model::ClusterSnapshot& input, const Observer& observer);

private:
    struct Round {
        std::string shape = {}; ///< the roles and states for which the forecasts hold
        Deadline::Clock::time_point begun = {};
        Outlook outlook = {};
        Observer observer; ///< with the scheduler's answers
    };

    static Round calculate(const model::ClusterSnapshot& input, Observer observer);

    std::optional<Round> last_;
    std::future<Round> running_;
};

} // namespace mmm::monitoring
