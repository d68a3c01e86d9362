// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a promotion would go by, taken from Pacemaker's view of the cluster instead of the agent's
// own questions to it. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/model/promotion/decide.h"
#include "lib/tools/model/control/unlisted_values.h"

#include <string>
#include <vector>

namespace mmm::model {

/// The inputs that the agent of `candidate` would have once the `lost` nodes have left, and a
/// writer among the `peers` has been demoted. They lack what only the candidate's own files tell,
/// and an operator's acceptance of a loss. If `unread_memory` is set, the outcome is unknown.
PromotionInputs foresee_inputs(
    const ClusterView& view,
    const MmmView& roles,
    const Result<UnlistedValues>& unlisted,
    HostFacts candidate,
    std::vector<HostFacts> peers,
    const std::vector<std::string>& lost = {});

} // namespace mmm::model
