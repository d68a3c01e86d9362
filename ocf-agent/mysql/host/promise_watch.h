// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Conditions outside the server for the promise that no acknowledged write is lost.
#pragma once

#include "lib/model/server/preflight.h"
#include "lib/node/settings.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Returns "schema.table" for some MyISAM and Aria tables. Finds them by their files, because the
/// agent's account may see no table. Errors: the directory cannot be read.
Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir);

/// model::lease_against_token() with Corosync's current token time-out. Errors: Corosync does not
/// report it.
Result<std::optional<model::Fault>> find_lease_fault(const Settings& settings, Deadline deadline);

} // namespace mmm::mysql
