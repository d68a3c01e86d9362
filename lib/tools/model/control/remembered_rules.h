// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a promotion would go by, taken from Pacemaker's view of the cluster instead of the agent's
// own questions to it. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"
#include "lib/model/promotion/promotion_view.h"

#include <string>
#include <vector>

namespace mmm::model {

struct RememberedRules {
    /// Without what only the candidate's own notes tell, and without an operator's word.
    PromotionRules rules;
    /// What stands in the configuration and makes no sense, a line each.
    std::vector<std::string> unread;
};

RememberedRules remembered_rules(
    const ClusterView& view,
    const MmmView& roles,
    Durability durability,
    const std::string& candidate);

/// Adds what the hosts have reported to what their servers say: who waits for its recovery, and
/// who is a bystander.
void add_reports(const MmmView& roles, std::vector<HostFacts>& hosts);

} // namespace mmm::model
