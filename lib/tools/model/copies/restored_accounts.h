// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides which of the cluster's accounts restored data must have, and which it must lose. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct AccountId {
    std::string user;
    std::string host;

    /// Returns "'user'@'host'" for use in SQL.
    [[nodiscard]] std::string to_sql() const;

    bool operator==(const AccountId&) const = default;
};

/// The user names and addresses that the cluster has today.
struct ClusterUsers {
    std::string agent;
    std::string replication;
    std::string monitoring = {};          ///< empty if the host has no such account
    std::vector<std::string> former = {}; ///< the cluster's users when the backup was taken
    std::vector<std::string> addresses = {};
    /// The addresses for which "mmm_config host" last created accounts. Empty after a manual setup.
    std::vector<std::string> recorded_addresses = {};

    /// Returns every user name whose accounts the restore looks at.
    [[nodiscard]] std::vector<std::string> all() const;
};

struct RestoredAccountPlan {
    /// These get today's passwords and privileges, and are created if they are missing.
    std::vector<AccountId> wanted;
    /// These are in the restored data, but the cluster no longer has them.
    std::vector<AccountId> obsolete;
};

/// `restored` lists the accounts of `users.all()` in the restored data. `running` lists those on a
/// running server, if one has answered. Only a running server can tell a second site's account from
/// that of a removed host, so without one both are obsolete.
RestoredAccountPlan plan_restored_accounts(
    const ClusterUsers& users,
    const std::vector<AccountId>& restored,
    const std::optional<std::vector<AccountId>>& running);

} // namespace mmm::model
