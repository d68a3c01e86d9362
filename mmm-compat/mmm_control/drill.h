// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Carries out "drill [--kill|--fence]".
#pragma once

#include "mmm-compat/mmm_control/commands.h"

namespace mmm::control {

/// Takes the role from the writer and moves it back, while a probe writes. Refuses, with nothing
/// changed, unless the forecast for the loss of the writer is good and the operator agrees. After
/// a signal it begins no further step, but still counts and removes the probe's rows.
Reply drill(const CommandLine& line, const CommandContext& context, const Limits& limits);

} // namespace mmm::control
