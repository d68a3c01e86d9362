// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the MyISAM and Aria tables of a data directory, and those that a crash may have damaged.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/table_files.h"

#include <filesystem>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Returns the first few, for a message. Errors: the directory cannot be read.
Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir);

/// Returns the tables that were written and not closed since. Call it before the server starts,
/// because the server repairs them.
model::TableFileNames find_unclosed_tables(const std::string& datadir);

/// Returns the tables that were written in the last minutes before a power loss. Neither engine
/// syncs its rows, so even a table that looks closed may lack them. `log_files` is the binary log.
model::TableFileNames find_unsynced_tables(
    const std::string& datadir, const std::vector<std::filesystem::path>& log_files);

} // namespace mmm::mysql
