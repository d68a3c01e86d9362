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

/// The text of the file: that of another option file, then a group with the account. Pure.
std::string
secret_options(const std::string& included, const std::string& group, const db::Account& account);

Result<Fd> secret_file(const std::string& text);

} // namespace mmm::copies
