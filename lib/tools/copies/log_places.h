// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Binary and relay logs that are not in the data directory, in an exchange of data: those of the
// old data go aside and come back with it. A server that finds the index of an old binary log
// believes that its data has all of it.
#pragma once

#include "lib/base/result.h"

#include <string>
#include <vector>

namespace mmm::copies {

/// Absolute paths of logs without the numbers of their files.
using LogBases = std::vector<std::string>;

/// Again does no harm, as long as no server has begun a new log there.
Result<> set_logs_aside(const LogBases& logs);

/// The state with which a new binary log begins comes with the data. Again does no harm.
Result<> place_log_states(const LogBases& logs, const std::string& data);

Result<> remove_old_logs(const LogBases& logs);

/// The directories into which set_logs_aside() moves them.
std::vector<std::string> places_of_old_logs(const LogBases& logs);

} // namespace mmm::copies
