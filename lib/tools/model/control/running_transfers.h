// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What operators are told of transfers between hosts: those under way, and what one has left. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/tools/model/control/remark.h"

#include <string>
#include <vector>

namespace mmm::model {

/// The hosts that get the data of another one, or whose server a transfer still keeps away. What
/// such a host tells is in its attribute "transfer", if somebody has read it.
std::vector<std::string> hosts_in_transfer(const ClusterStatus& status);

/// A transfer has told its end, and still removes the old data or its own resources.
bool is_transfer_ending(const ClusterStatus& status);

/// For one of those hosts. Without a next step if the transfer has ended well.
Remark explain_transfer(const ClusterStatus& status, const ClusterNode& node);

/// True while the host gives or gets data, and nothing has gone wrong.
bool is_transfer_running(const ClusterStatus& status, const ClusterNode& node);

} // namespace mmm::model
