// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the loss of each node would do. A thread calculates the forecasts, because each needs a run
// of Pacemaker's scheduler, and no request may wait for that.
#pragma once

#include "lib/base/deadline.h"
#include "lib/tools/model/forecast/loss_forecast.h"

#include <chrono>
#include <cstdint>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::monitoring {

/// The cluster at one moment.
struct OutlookInput {
    std::int64_t taken_at = 0; ///< seconds since the epoch
    model::LossSituation situation = {};
    Result<std::string> cib = {};
    model::Outcome writer_loss = model::Outcome::unknown; ///< as the snapshot has it
};

struct Outlook {
    std::int64_t taken_at = 0;                    ///< of the input
    std::vector<model::LossForecast> losses = {}; ///< of each online node, the writer first
};

class LossOutlook {
public:
    /// `tools` is the directory of Pacemaker's programs.
    explicit LossOutlook(std::string tools);

    /// The last forecasts, at once; begins new ones when they are due. Empty until the first are
    /// ready, and again after the writer or the state of a host has changed: an old forecast would
    /// mislead then.
    std::optional<Outlook> get(const OutlookInput& input);

private:
    /// The scheduler's answers, by the version of the CIB and the question.
    using Schedules = std::map<std::string, Result<model::Schedule>>;

    struct Round {
        std::string shape = {}; ///< the roles and states for which the forecasts hold
        Deadline::Clock::time_point begun = {};
        Outlook outlook = {};
        Schedules schedules = {};
    };

    static Round
    calculate(const std::string& tools, const OutlookInput& input, const Schedules& known);

    std::string tools_;
    std::optional<Round> last_;
    std::future<Round> running_;
};

} // namespace mmm::monitoring
