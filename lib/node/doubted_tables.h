// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The full list behind model::UncheckedTables::tables, which is too long for a node attribute.
// Without the list, all MyISAM and Aria tables of the host are in doubt.
#pragma once

#include "lib/base/result.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/server/table_files.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Empty unless this machine has the list for this very record of `host`.
std::optional<model::TableFileNames> read_doubted_tables(
    const std::string& resource, const std::string& host, const model::UncheckedTables& record);

/// Replaces the list, or removes it if `files` is empty. Errors: the system's.
Result<> write_doubted_tables(
    const std::string& resource,
    const std::string& host,
    const model::UncheckedTables& record,
    const std::optional<model::TableFileNames>& files);

} // namespace mmm::mysql
