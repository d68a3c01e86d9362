// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks this host's running server and its process, as root. Nothing else tells where a site keeps
// its files, and with which settings its server runs.
#pragma once

#include "lib/db/rows.h"
#include "lib/model/server/server_options.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// The client takes root's password from the site's option files, but neither another host nor
/// another form of output. Without `column_names` it prints only values.
Result<std::string> run_as_root(
    ThisHost& host,
    const std::string& client,
    std::string_view statements,
    bool column_names = false);

/// Errors: those of ThisHost::run().
Result<std::string>
ask_as_root(ThisHost& host, const std::string& client, const std::string& statement);
Result<db::Rows>
rows_as_root(ThisHost& host, const std::string& client, const std::string& statement);

struct RunningServer {
    model::ServerOptions variables = {};
    model::OptionList command_line = {};
};

Result<RunningServer> ask_running_server(ThisHost& host, const std::string& client);

} // namespace mmm::config_tool
