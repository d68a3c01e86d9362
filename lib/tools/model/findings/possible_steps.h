// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps findings from advising a command that would refuse. Pure.
#pragma once

#include "lib/tools/model/findings/finding.h"

namespace mmm::model {

/// Asks the planner of each advised or alternative command. An advised one that would refuse is
/// replaced by the reason, and such an alternative is left out.
NextStep as_far_as_possible(NextStep step, const Observation& seen);

} // namespace mmm::model
