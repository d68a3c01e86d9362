// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tries the cluster's ports between all machines, before any of them is changed. Each machine
// listens on its ports that are still unused, so that a firewall's refusal differs from a service
// that does not run yet.
#pragma once

#include "mmm-compat/mmm_config/host_reports.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// This machine's part: "mmm_config plan --try-ports". All machines must run it at the same time.
std::string try_ports_here(const model::MmmConfig& config, const std::string& self);

/// Runs that on all machines with a report. Returns a line for each port that is closed.
std::vector<std::string>
find_closed_ports(const Wanted& wanted, const Reports& reports, HostShell& shell);

} // namespace mmm::config_tool
