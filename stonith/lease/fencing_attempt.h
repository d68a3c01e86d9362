// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One call of fence_mmm_lease. It makes a node leave that is still a member of Corosync, and then
// fences it for each database (lease_fence.h).
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm::fence {

/// Errors: refused or timeout, with the reason why the node is not fenced; those of Corosync and of
/// Pacemaker's tools.
Result<> fence_node(const std::string& target);

} // namespace mmm::fence
