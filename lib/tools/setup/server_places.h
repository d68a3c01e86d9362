// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where the distribution or the site has put the database server's files on this host.
#pragma once

#include "lib/model/server/server_options.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <string_view>

namespace mmm::config_tool {

/// The lines for <host default> that name each place which is not the agent's default, unless
/// `given` names that place already. Empty on a host as Debian leaves it, and on one without a
/// server.
std::string lines_for_places(ThisHost& host, const model::MmmConfig& given = {});

/// The option file that the cluster will start the server of this host with.
std::string option_file_of(const model::MmmValues& described);

std::string program_of(const model::MmmValues& described);

/// What the server's program prints of its option files (--print-defaults).
Result<std::string> read_defaults(ThisHost& host, const model::MmmValues& described);

/// The running server has its port, its socket and its data where the description says. Errors:
/// with the line that the description needs.
Result<>
check_places(ThisHost& host, const model::MmmValues& described, model::ServerOptions variables);

/// Whether an option file includes the file `path`, or the folder of that file. Pure.
bool includes_settings(std::string_view option_file, const std::string& path);

} // namespace mmm::config_tool
