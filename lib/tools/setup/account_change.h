// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The SQL by which the cluster's accounts on one host get their passwords, all of them or none.
// Pure.
#pragma once

#include "lib/model/server/privileges.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::config_tool {

struct WantedAccount {
    std::string name; ///< "'mmm_agent'@'localhost'"
    std::string password;
    bool exists = false;
    /// The account has this password already. A password history would refuse to set it again.
    bool is_right = false;
    /// What the file of passwords has; nothing when there is no such file.
    std::optional<std::string> old_password = std::nullopt;
};

struct AccountChange {
    /// Gives each new password to an account that nobody can use, and drops that account: the
    /// server's policy refuses a password before anything has changed.
    std::string trial;
    std::string statements;
    /// Brings the old passwords back; empty when there are none.
    std::string undo;
    /// When `statements` fail, no password has changed.
    bool is_atomic = false;
};

/// `grants` are the GRANT statements of the accounts. Nothing goes into the binary log.
AccountChange plan_account_change(
    const model::ServerSeries& series,
    const std::vector<WantedAccount>& accounts,
    const std::string& grants);

} // namespace mmm::config_tool
