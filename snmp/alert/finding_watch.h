// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Looks for findings ("mmm_alert --watch"), since Pacemaker has no event for many of them.
//
// Each node that watches has what was told in the attribute "mmm-told". The first of these nodes by
// name looks and tells; the others copy its list, and so can go on when that node is lost.
#pragma once

#include "lib/tools/model/monitoring/alert_event.h"

#include <functional>

namespace mmm::monitoring {

using Notify = std::function<void(const model::Alert&, const std::vector<model::Notification>&)>;

/// Runs until SIGTERM or SIGINT, also while Pacemaker does not.
void watch_findings(const Notify& notify);

} // namespace mmm::monitoring
