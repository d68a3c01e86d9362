// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Lease renewals are changes of nftables, which the kernel reports to a running auditd.
#pragma once

#include "lib/tools/setup/this_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// One warning if auditd runs without a rule about those events; otherwise none.
std::vector<std::string> warnings_of_audit(ThisHost& host);

} // namespace mmm::config_tool
