// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm-ha's server settings on disk. Every client reads zz-mmm.cnf too, and MySQL's skips the rest
// of the directory at a file that it cannot read. So that file stays readable by all, and includes
// a second one with the site's settings that may be secrets.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <string_view>

namespace mmm::config_tool {

/// AppArmor and SELinux let a server read below /etc/mysql.
constexpr const char* secret_settings_path = "/etc/mysql/mmm-ha/secrets.cnf";

struct SettingsFiles {
    std::string for_all;
    std::string for_server; ///< empty if no setting may be a secret

    bool operator==(const SettingsFiles&) const = default;
};

/// Pure.
SettingsFiles split_settings(std::string_view settings);

/// The settings of zz-mmm.cnf at `path` and of the file that it includes, as one text.
std::string read_settings(ThisHost& host, const std::string& path);

/// True if the file at `path` has a secret, and every user can read it.
bool exposes_secret(ThisHost& host, const std::string& path);

/// Writes both files. Only root and the group of `server_user` can read the one with secrets.
Result<> write_settings(
    ThisHost& host,
    const std::string& path,
    std::string_view settings,
    const std::string& server_user);

} // namespace mmm::config_tool
