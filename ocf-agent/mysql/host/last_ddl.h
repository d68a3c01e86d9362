// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the DDL statement that a crashed writer may have executed without logging it. Only MySQL 8
// does both as one; on MariaDB a TRUNCATE is enough to make the hosts differ.
#pragma once

#include <string>
#include <vector>

namespace mmm::mysql {

/// Call this before crash recovery changes the files. `log_file` is the last one of the binary log.
/// Returns model::UncheckedTables::altered.
std::vector<std::string>
find_tables_of_last_ddl(const std::string& datadir, const std::string& log_file);

} // namespace mmm::mysql
