// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The statements that a starting server runs through its option init_file, before it accepts
// clients. Its MEMORY tables are empty after a start. At the first access to one, the server logs
// that it has emptied the table, and replication would apply that to the writer's live table. So
// these statements make the first access without logging it.
#pragma once

#include "lib/node/settings.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// Writes these statements, followed by those of the operator's own init_file, to a file in the
/// data directory. Returns the argument that names the file. Empty on failure, which is logged: the
/// server starts anyway.
std::vector<std::string> first_statements_arguments(const Settings& settings);

/// True if the site's options name an init_file, which may fill MEMORY tables.
bool has_own_init_file(const Settings& settings);

} // namespace mmm::mysql
