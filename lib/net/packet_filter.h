// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs commands of nftables through libnftables(3). The program nft takes ten
// times as long, and a table can belong only to a process that stays.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"

#include <string>

namespace mmm::net {

/// Loads the library at the first call. The library ends the process if the kernel lacks netfilter,
/// so only a background process may call this. Errors: missing_software, tool_failed.
Result<> run_filter_commands(const std::string& commands);

enum class FilterRun {
    real,
    trial ///< the kernel checks the commands, and changes nothing
};

/// For any process, and for tables without an owner. Returns what the commands print. The child is
/// killed at the deadline, so that nothing takes effect later. Errors: also timeout.
Result<std::string> run_filter_in_child(
    const std::string& commands, Deadline deadline, FilterRun run = FilterRun::real);

} // namespace mmm::net
