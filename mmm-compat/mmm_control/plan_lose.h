// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "plan lose [<host> [<host>]]".
#pragma once

#include "lib/tools/model/forecast/loss_forecast.h"
#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Without a name: of each node in turn, the writer first. Changes nothing.
Reply plan_lose(const CommandLine& line, const CommandContext& context, const Limits& limits);

/// Asks the scheduler about the situation that `rehearsal` has observed last.
model::LossForecast forecast_of(
    Rehearsal& rehearsal,
    const model::LossSituation& now,
    const std::vector<std::string>& lost,
    const Limits& limits);

} // namespace mmm::control
