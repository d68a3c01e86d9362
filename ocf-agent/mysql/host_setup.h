// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks a host's whole set-up: server, accounts, other hosts, the cluster configuration.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// Each finding is one line, with its remedy.
struct PreflightReport {
    std::vector<std::string> faults;
    /// Problems that do harm only when something else happens as well.
    std::vector<std::string> warnings;
};

/// Errors: the local server does not answer.
/// The hosts in `joining` are about to get a copy of the data, so they may lack tables.
Result<PreflightReport> look_at_setup(
    const ocf::Call& call, const Settings& settings, const std::vector<std::string>& joining = {});

/// Returns one line for each documented setting that the cluster configuration lacks, with the
/// command that adds it. Empty if there is no cluster yet.
std::vector<std::string> cluster_warnings(const ocf::Call& call);

} // namespace mmm::mysql
