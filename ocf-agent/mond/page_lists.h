// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// This host's part in warming the next writer. Only a program on the server's host can read and
// write the server's list of pages. SQL would not do: INNODB_BUFFER_PAGE burdens a large server,
// and reading or writing files needs the privilege FILE.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"

#include <string>

namespace mmm::mond {

/// If mmm_control has orders for `node`, starts a process that carries them out. Does not wait.
/// That process outlives mmm_mond, so that it can restore the server's settings.
void serve_warming(const mysql::Settings& settings, const std::string& node, db::Server& server);

} // namespace mmm::mond
