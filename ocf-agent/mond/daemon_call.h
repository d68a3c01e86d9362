// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Turns the environment that the daemon inherited from the agent into an ocf::Call.
#pragma once

#include "lib/base/result.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <string>

namespace mmm::mond {

/// Returns a call like that of a recurring monitor: it reports changes, and promotes no host.
/// Errors: bad_parameter, for the first wrong value.
Result<ocf::Call> read_daemon_call(const ocf::Variables& variables);

/// Returns the same call with a new deadline, for one piece of work.
ocf::Call within(const ocf::Call& call, std::chrono::milliseconds budget);

} // namespace mmm::mond
