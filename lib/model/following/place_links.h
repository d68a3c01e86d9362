// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the state of replication by file and position shows, and whether it can be trusted. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// True unless the two identities are known to belong to different servers.
bool same_server(const ServerIdentity& one, const ServerIdentity& other);

/// Returns the host that `self` replicates from; null if that host does not answer.
const HostFacts* source_of(const HostFacts& self, const std::vector<const HostFacts*>& peers);

/// Returns why the host's replication positions cannot be trusted; empty if they can. `source` is
/// the host that it replicates from, or null if that host does not answer.
std::optional<std::string> fault_of_link(const HostFacts& self, const HostFacts* source);

/// True if both threads are stopped, and every completely received transaction is applied.
bool stands_at_known_place(const ReplicationLink& link);

} // namespace mmm::model
