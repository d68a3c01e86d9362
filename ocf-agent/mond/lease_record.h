// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The node attribute by which other hosts know that this one never serves without a host lease. It
// survives a restart of the whole cluster, which the renewals that they have heard do not.
#pragma once

#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// Sets the attribute if `is_allowed` and the kernel enforces the lease, and otherwise removes it.
/// Only one process of a host may call this, so that the changes keep their order.
void update_lease_record(const ocf::Call& call, bool is_allowed, bool is_recorded);

} // namespace mmm::mond
