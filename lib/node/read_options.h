// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks the server's program which options its files give it, and the server for its variables.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_options.h"

#include <string>
#include <vector>

namespace mmm::mysql {

/// With the arguments `further` behind them. Errors: tool_failed if the program rejects the files;
/// missing_software, timeout.
Result<model::OptionList> read_server_options(
    const std::string& program,
    const std::string& option_file,
    const std::vector<std::string>& further = {});

Result<model::ServerOptions> read_global_variables(db::Connection& connection);

} // namespace mmm::mysql
