// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// An option file that names an account with its password, for a tool that logs in: in memory only,
// so that the password is in no argument, no environment and no directory.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"

#include <string>

namespace mmm::copies {

/// In quotes, as MySQL's option files want it. Pure.
std::string option_value(std::string_view text);

/// The text of the file: a group with the account. Pure.
std::string secret_options(const std::string& group, const db::Account& account);

/// The text of an option file with all that it includes, for a backup tool whose account may not
/// read those files. The passwords of clients are left out. Errors: a file cannot be read.
Result<std::string> settings_for_tool(const std::string& path);

/// A file without a name, which only its owner may read. It is made beside the server's socket,
/// since SELinux lets the copying tools read only what the server may read.
Result<Fd> secret_file(const std::string& text, const std::string& socket);

} // namespace mmm::copies
