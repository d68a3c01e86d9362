// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps MySQL's programs from logging in with another account than they were given.
#pragma once

#include <string_view>

namespace mmm::db {

/// For the environment of MySQL's programs. They read ~/.mylogin.cnf even behind --defaults-file,
/// and would log in with the account that is there.
constexpr std::string_view without_login_paths = "MYSQL_TEST_LOGIN_FILE=/dev/null";

} // namespace mmm::db
