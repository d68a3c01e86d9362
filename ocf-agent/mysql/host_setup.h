// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The look at a host's whole set-up: server, accounts, other hosts, the cluster's configuration.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// One line each, with what to do.
struct PreflightReport {
    std::vector<std::string> faults;
    /// What goes wrong only when something else happens as well.
    std::vector<std::string> warnings;
};

/// Errors: the local server does not answer.
Result<PreflightReport> look_at_setup(const ocf::Call& call, const Settings& settings);

/// What the cluster's configuration lacks of the documented one, a line each with the command that
/// adds it. Without a cluster there is nothing to say yet.
std::vector<std::string> cluster_warnings(const ocf::Call& call);

} // namespace mmm::mysql
