// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The account in an option file that an operator names with --login.
#pragma once

#include "lib/base/result.h"
#include "lib/config/option_file.h"
#include "lib/db/connection.h"

#include <string>

namespace mmm::control {

/// `user` and `password` of the group [client]. Errors: those of the file.
inline Result<db::Account> account_in(const std::string& path)
{
    auto groups = config::read_secret_option_file(path);
    RETURN_IF_ERROR(groups);
    auto& client = (*groups)["client"];
    return db::Account{client["user"].empty() ? "root" : client["user"], client["password"]};
}

} // namespace mmm::control
