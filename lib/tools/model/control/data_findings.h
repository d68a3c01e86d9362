// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "why" and mmm_site say about the last comparison of each host's data. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/control/explanation.h"

#include <cstdint>
#include <vector>

namespace mmm::model {

/// Nothing for a host that was never compared and has not crashed. `now` is in seconds since the
/// epoch.
std::vector<Finding> explain_data(const MmmView& roles, std::int64_t now);

} // namespace mmm::model
