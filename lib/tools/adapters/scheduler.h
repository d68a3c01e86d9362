// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker's own scheduler, asked about a copy of the CIB (crm_simulate). Changes nothing.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/model/forecast/loss_forecast.h"

#include <string>
#include <string_view>

namespace mmm::cluster {

/// The CIB at the moment when the nodes of the question have failed. Errors: malformed_input.
Result<std::string> cib_after_loss(std::string_view cib, const model::LossQuestion& question);

/// What the cluster of `cib` would do, as XML for parse_schedule(). `tools` is the directory of
/// Pacemaker's programs. Errors: malformed_input, missing_software, timeout, tool_failed.
Result<std::string> simulate_loss(
    const std::string& tools,
    std::string_view cib,
    const model::LossQuestion& question,
    Deadline deadline);

/// Reads what "crm_simulate --simulate --output-as=xml" printed. Errors: malformed_input.
Result<model::Schedule> parse_schedule(std::string_view xml);

} // namespace mmm::cluster
