// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks this host's running server and its process, as root. Nothing else tells where a site keeps
// its files, and with which settings its server runs.
#pragma once

#include "lib/db/rows.h"
#include "lib/model/server/server_options.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// Takes the account and the socket from the option files, as the server's client program would.
/// Errors: an option file cannot be read.
Result<ServerLogin> find_root_login(ThisHost& host, const Installation& installation);

/// Each statement of `script` ends with a semicolon and a line break. Errors: those of
/// ThisHost::ask_server().
Result<> run_script(ThisHost& host, const ServerLogin& login, std::string_view script);

Result<db::Rows> ask_rows(ThisHost& host, const ServerLogin& login, const std::string& statement);

/// The same for a statement with one column.
Result<std::vector<std::string>>
ask_values(ThisHost& host, const ServerLogin& login, const std::string& statement);

struct RunningServer {
    model::ServerOptions variables = {};
    model::OptionList command_line = {};
};

Result<RunningServer> ask_running_server(ThisHost& host, const ServerLogin& root);

} // namespace mmm::config_tool
