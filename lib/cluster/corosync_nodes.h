// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks Corosync about other nodes, and acts on them, through corosync-cfgtool.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"

#include <cstdint>
#include <vector>

namespace mmm::cluster {

/// Corosync removes this file when it exits cleanly.
constexpr const char* corosync_pid_file = "/var/run/corosync.pid";

/// Returns the address of each of the node's links, whether or not the node is a member.
/// Errors: those of run_program(); tool_failed.
Result<std::vector<net::IpAddress>> read_link_addresses(std::uint32_t node, Deadline deadline);

/// Tells the Corosync of a member to exit. Errors: those of run_program(); tool_failed.
Result<> end_corosync_on(std::uint32_t node, Deadline deadline);

} // namespace mmm::cluster
