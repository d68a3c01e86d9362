// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Corosync's votes, by its command-line tools. It lets in root, and processes whose
// own group is haclient. `tools` is the directory of the programs.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/model/forecast/votes.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::cluster {

/// `cib` tells the names of the nodes. Errors: missing_software, timeout, tool_failed,
/// malformed_input.
Result<model::Votes> read_votes(const std::string& tools, std::string_view cib, Deadline deadline);

/// Reads what "corosync-quorumtool -s -p -i" printed. Errors: malformed_input.
Result<model::Votes> parse_votes(std::string_view text, std::string_view cib);

} // namespace mmm::cluster
