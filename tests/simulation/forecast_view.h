// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The simulated cluster as the tools would read it, and their forecast of a promotion in it.
#pragma once

#include "lib/model/promotion/decide.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/forecast/loss_forecast.h"

#include <map>
#include <string>
#include <vector>

namespace simulation {

/// What the cluster has been told at one moment, as far as a promotion can depend on it.
struct ToldValues {
    using ByNode = mmm::model::NameValues;

    std::map<std::string, ByNode, std::less<>> attributes; ///< by their whole names
    std::map<std::string, ByNode, std::less<>> permanent;
    mmm::model::RecordEpoch epoch;

    static ToldValues now();

    [[nodiscard]] const ByNode& of_all(mmm::model::Stored what) const;
    [[nodiscard]] std::string of(mmm::model::Stored what, const std::string& node) const;

    bool operator==(const ToldValues&) const = default;
};

/// Takes nothing of the agent's `inputs` but the servers' answers, and whether the writer was
/// closed.
mmm::model::LossForecast forecast_promotion(
    const ToldValues& told,
    const std::vector<std::string>& demoted,
    const mmm::model::PromotionInputs& inputs);

} // namespace simulation
