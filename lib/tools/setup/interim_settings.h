// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The option file of a server that is in use, between "mmm_config host" and "mmm_config apply".
// Such a server must come back from a reboot in its old role, so the settings that would close it
// or stop its replication are comments until the cluster has it. Pure.
#pragma once

#include "lib/model/server/variable_table.h"

#include <string>
#include <string_view>

namespace mmm::config_tool {

/// Stands before each line that is held back.
constexpr std::string_view held_back_mark = "# from \"mmm_config apply\" on: ";

/// `settings` are those of settings_text(). A role that "mmm_config leave" has written into the
/// `present` file stays.
std::string interim_settings(std::string_view settings, std::string_view present);

bool are_interim(std::string_view settings);

/// What interim_settings() was made of. Any other text is returned as it is.
std::string final_settings(std::string_view settings);

/// A server's `variables` as they will be when the settings are in force, but for its role.
model::ServerVariables with_settings(model::ServerVariables variables, std::string_view settings);

} // namespace mmm::config_tool
