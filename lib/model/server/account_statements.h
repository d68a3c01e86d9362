// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The SQL that makes the accounts of the agent, of replication and of monitoring. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/privileges.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct AccountNames {
    std::string agent = "mmm_agent";
    std::string replication = "mmm_replication";
    /// The hosts that log in over the network, as accounts have them: "192.168.0.%".
    std::string network = "%";
    /// The accounts for the network are there, as MMM's are: they only get what they lack.
    bool exist = false;
    /// The account that only looks, for mmm_agentx and mmm_metrics; empty: none.
    std::string monitor = {};
};

/// What stands for the quoted password of an account: "<password of mmm_agent>".
std::string password_placeholder(std::string_view user);

/// Statements for the series, one a line, with placeholders for the passwords. Errors:
/// bad_parameter for a name or network that an account of that series cannot have.
Result<std::string> account_statements(const ServerSeries& series, const AccountNames& names);

/// The words before an account's password, with the plugin that all replicas and clients of the
/// series understand.
std::string_view identified_by(const ServerSeries& series);

/// The end of a CREATE USER by which default_password_lifetime does not count; empty on MySQL 5.6.
std::string_view never_expires(const ServerSeries& series);

/// Only the GRANT statements of the agent's and the replicas' accounts, for names that
/// account_statements() takes.
std::string privilege_statements(const ServerSeries& series, const AccountNames& names);

/// An account with its password.
struct NamedAccount {
    std::string user;
    std::string password;
};

/// Makes the account, or gives it that password.
std::string put_account_statements(
    const ServerSeries& series, const NamedAccount& account, const std::string& address);

/// Makes the table of site terms, and lets every account of that name use it.
std::string site_table_statements(const std::string& agent);

/// What a source outside of that series needs, so that the hosts at `addresses` can copy its data,
/// follow it and take over from it. Changes the one server where it is typed.
std::string source_statements(
    const ServerSeries& series,
    const NamedAccount& agent,
    const NamedAccount& replication,
    const std::vector<std::string>& addresses);

/// The text as a string of SQL, in any sql_mode but NO_BACKSLASH_ESCAPES.
std::string sql_string(std::string_view text);

} // namespace mmm::model
