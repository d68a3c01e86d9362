// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the settings of "mmm_config host" take from an application that uses the server already.
// Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/variable_table.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

/// The server before it gets the settings.
struct ServerInUse {
    model::ServerVariables variables = {};
    /// "'shop'@'web1.example'" of all accounts.
    std::vector<std::string> accounts = {};
    bool has_own_schemas = false;
};

/// The accounts that only a server that resolves names lets in. Not root's and the anonymous one
/// for the host's own name, which an installation makes.
std::vector<std::string> accounts_with_host_names(const ServerInUse& server);

/// One line for each setting of the option file that the application will notice; none for a server
/// without data.
std::vector<std::string>
effects_on_application(const ServerInUse& server, std::string_view settings);

/// The same settings, each as "sync_binlog: 0 -> 1".
std::vector<std::string>
changes_for_application(const ServerInUse& server, std::string_view settings);

} // namespace mmm::config_tool
