// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The minimum privileges of the agent's and the replication account, by server version, and why
// each is needed. Pure. The preflight and mmm_config take them from here.
// For the lab's server versions they were found by testing; for the others they follow the manuals.
#pragma once

#include "lib/model/server/server_version.h"

#include <compare>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// Returns the major versions that have a column in the documentation's tables, oldest first.
const std::vector<ServerSeries>& named_series();

/// "mysql-5.6, mysql-5.7, mysql-8.0 and later, or mariadb-10.5 and later"
std::string_view supported_series();

/// Parses a name as to_text() prints it, in upper or lower case, with an optional patch release.
/// Empty for an unsupported major version.
std::optional<ServerSeries> parse_series(std::string_view name);

struct Privilege {
    std::string_view name;   ///< "REPLICATION CLIENT"
    std::string_view object; ///< "*.*" for a global one
    std::string_view why;

    /// Returns the form used in privilege lists: the name, and the object unless it is "*.*".
    [[nodiscard]] std::string to_text() const;
};

/// What the agent's account needs, global privileges first.
std::vector<Privilege> agent_privileges(const ServerSeries& series);

/// What replicas need to log in at their source.
std::vector<Privilege> replication_privileges(const ServerSeries& series);

/// What mmm_agentx and mmm_metrics need to ask a server for its role, position and replication.
std::vector<Privilege> monitor_privileges(const ServerSeries& series);

/// Returns the privileges in one line of SHOW GRANTS, each as Privilege::to_text() prints it. Empty
/// for the grant of a role.
std::vector<std::string> privileges_in_grant(std::string_view line);

/// The wanted privileges that are not among the granted ones; "ALL PRIVILEGES" stands for all.
std::vector<Privilege>
not_granted(std::vector<Privilege> wanted, const std::vector<std::string>& granted);

/// What an account needs to see and compare all definitions and rows.
std::vector<Privilege> comparison_privileges();

/// What the agent's account needs to refill MEMORY tables.
std::vector<Privilege> refill_privileges();

/// True if only mmm_clone and mmm_backup need the privilege; the cluster runs without it.
bool is_for_copies(const Privilege& privilege);

/// The privileges that the agent lacks and the cluster cannot do without.
std::vector<Privilege>
missing_privileges(const ServerSeries& series, const std::vector<std::string>& granted);

} // namespace mmm::model
