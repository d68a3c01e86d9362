// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs commands of nftables in this process, through libnftables(3). The program nft takes ten
// times as long, and a table can belong only to a process that stays.
#pragma once

#include "lib/base/result.h"

#include <string>

namespace mmm::net {

/// Loads the library at the first call. The library ends the process if the kernel lacks netfilter,
/// so only a background process may call this. Errors: missing_software, tool_failed.
Result<> run_filter_commands(const std::string& commands);

} // namespace mmm::net
