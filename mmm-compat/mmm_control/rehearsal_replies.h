// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "plan lose" and "drill" print, for people and for programs.
#pragma once

#include "lib/tools/model/forecast/drill_plan.h"

#include <string>
#include <vector>

namespace mmm::control {

std::string forecasts_reply(const std::vector<model::LossForecast>& forecasts);
std::string forecasts_json(const std::vector<model::LossForecast>& forecasts);

/// What the operator is asked to agree to. `probe` tells where the probe writes.
std::string drill_question(
    const model::DrillPlan& plan, const model::LossForecast& forecast, const std::string& probe);

/// Begins with "OK:" or "ERROR:".
std::string drill_reply(const model::DrillResult& result);
std::string drill_json(const model::DrillResult& result);

} // namespace mmm::control
