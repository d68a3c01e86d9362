// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a server that starts does before it lets anybody in, by the server's own option init_file.
// Its MEMORY tables are empty now; at the first look at one the server logs that it has emptied it,
// and replication would carry that to the writer's live table. So the first look stays out of the
// log.
#pragma once

#include "lib/node/settings.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::mysql {

/// Writes the file with these statements, and those of the operator's own init_file behind them,
/// into the data directory, and gives the argument that names the file. Empty when that cannot be
/// done, which is logged: the server starts all the same.
std::vector<std::string> first_statements_arguments(const Settings& settings);

/// The value of init_file in what `mysqld --print-defaults` prints; empty when it is not set.
std::string init_file_in(std::string_view defaults);

} // namespace mmm::mysql
