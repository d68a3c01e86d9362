// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks a host's whole set-up: server, accounts, other hosts, the cluster configuration.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/preflight.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Each finding is one line, with its remedy.
struct PreflightReport {
    std::vector<std::string> faults;
    /// Problems that do harm only when something else happens as well.
    std::vector<std::string> warnings;
};

/// Turns what was seen of this host and its peers into what is to be judged: a command knows what
/// it is about to change.
using ForeseeSetup = std::function<void(
    model::PreflightHost& self,
    std::vector<model::PreflightHost>& peers,
    model::PreflightSetup& setup)>;

/// Errors: the local server does not answer.
Result<PreflightReport>
look_at_setup(const ocf::Call& call, const Settings& settings, const ForeseeSetup& foresee = {});

/// Returns one line for each documented setting that the cluster configuration lacks, with the
/// command that adds it. Empty if there is no cluster yet.
std::vector<std::string> cluster_warnings(const ocf::Call& call);

} // namespace mmm::mysql
