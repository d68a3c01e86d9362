// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The SQL that creates the accounts for the agent, replication and monitoring. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/privileges.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// Stands in the statements until the operator has named the addresses.
constexpr std::string_view address_placeholder = "<address of a host>";

struct AccountNames {
    std::string agent = "mmm_agent";
    std::string replication = "mmm_replication";
    /// The host part of the accounts that log in over the network, or several with commas between
    /// them: "192.168.0.65,192.168.0.66".
    std::string network = std::string(address_placeholder);
    /// True if the network accounts already exist, as MMM's do. They then only get what they lack.
    bool exist = false;
    /// The read-only account for mmm_agentx and mmm_metrics; empty if there is none.
    std::string monitor = {};
};

/// Returns the placeholder for an account's quoted password: "<password of mmm_agent>".
std::string password_placeholder(std::string_view user);

/// Returns the statements for this major version, one per line, with placeholders for the
/// passwords. Errors: bad_parameter for a name or network that is invalid in that version.
Result<std::string> account_statements(const ServerSeries& series, const AccountNames& names);

/// Returns the clause before an account's password, with an authentication plugin that all replicas
/// and clients of this major version support.
std::string_view identified_by(const ServerSeries& series);

/// Returns the CREATE USER clause that overrides default_password_lifetime; empty on MySQL 5.6.
std::string_view never_expires(const ServerSeries& series);

/// Returns only the GRANT statements for the agent's and the replication accounts. The names must
/// be valid for account_statements().
std::string privilege_statements(const ServerSeries& series, const AccountNames& names);

/// Returns the GRANT statements that give these accounts these privileges.
std::string grant_statements(
    const std::vector<Privilege>& privileges, const std::vector<std::string>& accounts);

/// An account with its password.
struct NamedAccount {
    std::string user;
    std::string password;
};

/// Returns statements that create the account, or set its password if it exists.
std::string put_account_statements(
    const ServerSeries& series, const NamedAccount& account, const std::string& address);

/// Returns statements that create the site term table and grant it to all accounts named `agent`.
std::string site_table_statements(const std::string& agent);

/// Returns statements that prepare an external source of this major version, so that the hosts at
/// `addresses` can copy its data, replicate from it and take over from it. They change only the
/// server on which they run.
std::string source_statements(
    const ServerSeries& series,
    const NamedAccount& agent,
    const NamedAccount& replication,
    const std::vector<std::string>& addresses);

/// Returns the text as an SQL string literal, valid in any sql_mode but NO_BACKSLASH_ESCAPES.
std::string sql_string(std::string_view text);

} // namespace mmm::model
