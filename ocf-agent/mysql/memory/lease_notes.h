// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the agent's actions and the monitoring daemon share about the lease, in files.
#pragma once

#include "lib/base/replace_file.h"
#include "lib/base/result.h"
#include "lib/model/writer/host_lease.h"

#include <cstdint>
#include <functional>
#include <string>

namespace mmm::mysql {

/// Records that the cluster has just run an action on this host.
void note_action(const std::string& resource);

/// Returns the time of the last action, in milliseconds of the host's uptime; 0 if none is
/// recorded.
std::int64_t last_action_ms(const std::string& resource);

/// Records why the daemon makes the writer read-only.
Result<> note_lease_end(const std::string& resource, const std::string& why);

/// Returns that reason. Empty if the daemon has not made the server read-only since its last
/// promotion or start.
std::string lease_end(const std::string& resource);
/// When, since the epoch; 0 if unknown.
std::int64_t lease_end_ms(const std::string& resource);

void forget_lease_end(const std::string& resource);

model::HostLease read_host_lease(const std::string& resource);

/// True if this host has had a lease at any time since it booted.
bool has_had_host_lease(const std::string& resource);

Result<> note_host_lease(const std::string& resource, const model::HostLease& lease);

/// Errors: the file is there, and cannot be read.
Result<model::FencedHosts> read_fenced_hosts(const std::string& resource);

/// Errors: the file cannot be read or written, or another process changes it for too long.
Result<> change_fenced_hosts(
    const std::string& resource,
    Lasting lasting,
    const std::function<void(model::FencedHosts&)>& change);

/// Removes the lease of a host whose server has stopped.
void give_up_lease(const std::string& resource, unsigned port);

} // namespace mmm::mysql
