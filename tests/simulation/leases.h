// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Fencing by the lease. The daemon's renewals and the fence agent's exchange with it are the real
// ones; Corosync's messages and membership, and the kernel's rules, are simulated.
#pragma once

#include "lib/cluster/process_group.h"
#include "lib/model/writer/host_lease.h"

#include <cstdint>
#include <string>
#include <vector>

namespace simulation {

struct Host;

/// A process in a group of Corosync.
struct Listener {
    std::string group;
    const Host* host = nullptr;
    std::vector<mmm::cluster::ProcessGroup::Message> received = {};
};

std::uint32_t node_id(const Host& host);

/// For the host whose program calls this. No simulated cluster is in maintenance.
mmm::model::LeasePolicy lease_policy();

/// Runs the fence agent on `executor`, and waits for it. True if it has fenced the target.
bool try_lease(Host& executor, const Host& target);

} // namespace simulation
