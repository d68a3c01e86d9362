// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Parses MySQL and MariaDB option files, as far as a file of accounts needs it: [group],
// name=value, quotes and comments. The rules are those of the servers' own programs
// (my_print_defaults).
#pragma once

#include "lib/base/result.h"

#include <map>
#include <string>
#include <string_view>

namespace mmm::config {

using OptionGroup = std::map<std::string, std::string, std::less<>>;
using OptionGroups = std::map<std::string, OptionGroup, std::less<>>;

/// Pure. Errors: malformed_input with the line number, never with the line's text (it may hold a
/// password).
Result<OptionGroups> parse_option_file(std::string_view text);

/// Who may read a file of passwords besides root.
enum class SecretFor {
    owner, ///< mode 600
    group  ///< mode 640 at most: for programs that do not run as root
};

/// Reads a file that holds passwords, and disables core dumps of this process.
/// Errors: bad_on_this_host when the file is missing, unreadable, readable by more users than
/// `readers` allows, or owned by neither root nor the caller.
Result<OptionGroups>
read_secret_option_file(const std::string& path, SecretFor readers = SecretFor::owner);

} // namespace mmm::config
