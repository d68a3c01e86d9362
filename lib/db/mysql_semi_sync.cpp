// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Before MySQL 5.7.23, a former primary's SQL thread can pause for up to 200 ms at a time.
#include "lib/db/mysql_semi_sync.h"

#include "lib/base/cat.h"
#include "lib/db/mysql_answers.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace mmm::db {

namespace {

/// Some 49 days, the longest that every version takes.
constexpr std::int64_t longest_timeout_ms = 4294967295;
constexpr std::string_view moment_ms = "200";

Result<> set_global(Connection& connection, std::string_view name, std::string_view value)
{
    return connection.execute(cat("SET GLOBAL ", name, "=", value));
}

/// Semi-sync that was left on may have given up waiting, and must wait again from the first commit.
Result<> make_active(Connection& connection, const std::string& plugin)
{
    const auto status = read_mysql_semi_sync_status(connection);
    if (!status || status->source_active) {
        RETURN_IF_ERROR(status);
        return {};
    }
    auto off = set_global(connection, plugin + "_enabled", "OFF");
    RETURN_IF_ERROR(off);
    return set_global(connection, plugin + "_enabled", "ON");
}

} // namespace

Result<Rows> read_semi_sync_variables(Connection& connection)
{
    auto rows = connection.query("SHOW GLOBAL VARIABLES LIKE 'rpl\\_semi\\_sync\\_%'");
    return rows ? std::move(rows)
                : Result<Rows>(std::move(rows).error().during("reading the settings of semi-sync"));
}

Result<model::SemiSync> read_mysql_semi_sync_status(Connection& connection)
{
    auto status = connection.query("SHOW GLOBAL STATUS LIKE 'Rpl\\_semi\\_sync\\_%'");
    if (!status) {
        return std::move(status).error().during("reading the state of semi-sync");
    }
    model::SemiSync semi_sync;
    parse_mysql_semi_sync_status(*status, semi_sync);
    return semi_sync;
}

Result<> switch_semi_sync_off(Connection& connection)
{
    const auto variables = read_semi_sync_variables(connection);
    RETURN_IF_ERROR(variables);
    return set_global(connection, semi_sync_names(*variables).source + "_enabled", "OFF");
}

Result<> require_acknowledgement(
    Connection& connection,
    const MysqlDialect& dialect,
    model::Durability durability,
    std::chrono::milliseconds timeout)
{
    auto variables = read_semi_sync_variables(connection);
    RETURN_IF_ERROR(variables);
    const auto names = semi_sync_names(*variables);
    const auto& source = names.source;
    if (source.empty() || names.replica.empty()) {
        return Error{
            Errc::unsupported,
            cat("could not enable semi-synchronous replication: its plugins are not loaded; on "
                "each host, ",
                dialect.load_semi_sync)};
    }
    const bool lossless = durability == model::Durability::lossless;
    const std::vector<std::pair<std::string, std::string>> settings{
        {source + "_wait_point", "'AFTER_SYNC'"},
        {source + "_timeout", std::to_string(lossless ? longest_timeout_ms : timeout.count())},
        {names.wait_without_replica(), lossless ? "ON" : "OFF"},
        {source + "_wait_for_slave_count", "1"},
        {source + "_wait_for_replica_count", "1"},
        {source + "_enabled", "ON"}};
    for (const auto& [name, value] : settings) {
        if (const auto now = variable_value(*variables, name);
            now.empty() || (now == "1" && value == "1")) {
            continue; // each version has some of these names
        }
        if (auto set = set_global(connection, name, value); !set) {
            return std::move(set).error().during("enabling semi-synchronous replication");
        }
    }
    return lossless && dialect.stalls_at_end_of_semi_sync ? make_active(connection, source)
                                                          : Result<>();
}

Result<> stop_acknowledgement(Connection& connection, const MysqlDialect& dialect)
{
    auto variables = read_semi_sync_variables(connection);
    RETURN_IF_ERROR(variables);
    const auto names = semi_sync_names(*variables);
    if (names.source.empty()) {
        return {};
    }
    if (!dialect.stalls_at_end_of_semi_sync) {
        return set_global(connection, names.source + "_enabled", "OFF");
    }
    auto shortened = set_global(connection, names.source + "_timeout", moment_ms);
    RETURN_IF_ERROR(shortened);
    return set_global(connection, names.wait_without_replica(), "OFF");
}

Result<> acknowledge_received(Connection& connection, bool acknowledges)
{
    auto variables = read_semi_sync_variables(connection);
    RETURN_IF_ERROR(variables);
    const auto names = semi_sync_names(*variables);
    if (names.replica.empty()) {
        return {};
    }
    auto done = set_global(connection, names.replica + "_enabled", acknowledges ? "ON" : "OFF");
    return done ? std::move(done)
                : Result<>(std::move(done).error().during(
                      "setting semi-sync acknowledgements on the replica"));
}

} // namespace mmm::db
