// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How the agent starts and stops the monitoring daemon mmm_mond on this host.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <string>

namespace mmm::mysql {

/// Returns the file that the resource's daemon keeps locked (ProcessLock).
std::string mond_lock_path(const std::string& resource);

/// The variable that names Pacemaker's executor process on this host. The daemon exits when that
/// process does.
constexpr std::string_view executor_variable = "MMM_EXECUTOR";

/// While the server starts, a process of this name stands in for the daemon, and only renews the
/// host's lease. It holds the daemon's lock, and gets the name as its second argument.
constexpr const char* start_lease_name = "mmm-start-lease";

/// Longer than Corosync can pause for the loss of another host.
constexpr std::chrono::seconds first_lease_budget{40};

/// Starts a process that renews the host lease while the server starts or stops, because a host
/// without a lease cannot be fenced by it. Returns when the host has a lease or needs none.
/// Errors: timeout.
Result<> begin_lease(const ocf::Call& call);

/// Starts the daemon with this call's environment unless it is running. A daemon whose program was
/// replaced by an upgrade is stopped first. With nothing to do, this costs a monitor a few system
/// calls. If the program is missing, the cluster only notices failures later; `tell_missing` logs a
/// warning about that.
void start_mond(const ocf::Call& call, bool tell_missing);

/// True if the daemon runs, and its program was not replaced since it was started.
bool runs_installed_mond(const std::string& resource);

/// Stops the daemon, if it runs, so that it does not report what follows as a failure. Errors:
/// timeout if it is still there after SIGKILL.
Result<> end_mond(const std::string& resource, Deadline deadline);

} // namespace mmm::mysql
