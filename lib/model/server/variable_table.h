// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The server variables that bear on replication, semi-sync, the logs, durability, read-only, logins
// and the defaults of a session. The preflight, the monitor and docs/reference.md come from
// this table; tests/component/dialects/test_variables.py fails when a server has one more. Pure.
#pragma once

#include "lib/model/server/privileges.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

using ServerVariables = std::map<std::string, std::string, std::less<>>;

enum class Treatment : std::uint8_t {
    refused,  ///< a bad value is a fault of the preflight
    warned,   ///< a bad value is a warning
    compared, ///< a warning when two hosts differ
    set_by_agent,
    harmless
};

/// One variable on one host.
struct SeenVariable {
    std::string_view name;
    std::string_view value;
    const ServerVariables& all;
    std::optional<ServerSeries> series;
    bool is_master = false;
    bool may_lack_replica = false; ///< PreflightHost::may_lack_replica
};

struct VariableRule {
    /// Separated by blanks. "slave" and "master" also stand for MySQL's "replica" and "source".
    std::string_view names;
    Treatment treatment = Treatment::harmless;
    /// The harm that a bad value does; otherwise what the cluster does about the variable.
    std::string_view reason;
    /// Null if no value is bad, or if another check covers the variable.
    bool (*is_bad)(const SeenVariable&) = nullptr;
    std::string_view bad_values = {}; ///< in words, for the manual
    std::string_view remedy = {};     ///< "{}" stands for the variable's name
    bool is_watched = false;          ///< the monitor reports a bad value, too
};

std::span<const VariableRule> variable_table();

/// MySQL's name since 8.0.26; the same name if there is no other.
std::string modern_name(std::string_view name);

/// Returns the variables that the preflight must read, under their old and new names.
std::vector<std::string> judged_variables();

/// Those that change an application's results or limits.
std::vector<std::string> compared_variables();

/// Those that an application depends on, and that both servers have with different values.
std::vector<std::string>
differing_variables(const ServerVariables& one, const ServerVariables& other);

/// The table in Markdown.
std::string variable_table_text();

} // namespace mmm::model
