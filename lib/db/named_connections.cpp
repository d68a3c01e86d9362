// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/named_connections.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <vector>

namespace mmm::db {

namespace {

struct NamedConnection {
    std::string name;
    bool receives = false;
    bool applies = false;
    bool has_received = false;
};

Result<std::vector<NamedConnection>> list_named(Connection& connection)
{
    const auto links = connection.query("SHOW ALL SLAVES STATUS");
    RETURN_IF_ERROR(links);
    std::vector<NamedConnection> named;
    for (std::size_t row = 0; row < links->size(); ++row) {
        if (const auto& name = links->text(row, "Connection_name"); !name.empty()) {
            named.push_back(
                {name,
                 links->text(row, "Slave_IO_Running") != "No",
                 links->text(row, "Slave_SQL_Running") != "No",
                 !links->text(row, "Master_Log_File").empty()});
        }
    }
    return named;
}

Result<> execute_in_a_pause(
    Connection& connection, const std::vector<NamedConnection>& named, const std::string& statement)
{
    std::vector<std::string> paused;
    for (const auto& link : named) {
        const auto name = connection.quoted(link.name);
        const auto* thread = link.receives ? " IO_THREAD" : " SQL_THREAD";
        if ((link.receives || link.applies) && connection.execute(cat("STOP SLAVE ", name))) {
            paused.push_back(cat(name, link.receives == link.applies ? "" : thread));
        }
    }
    auto done = connection.execute(statement);
    for (const auto& link : paused) {
        auto resumed = connection.execute(cat("START SLAVE ", link));
        done = done ? std::move(resumed) : std::move(done);
    }
    return done;
}

/// `concerns` chooses the named connections for whose sake the change needs a pause. Without such a
/// connection nothing is done, and the result is false.
Result<bool> switch_in_a_pause(
    Connection& connection, bool NamedConnection::* concerns, std::string_view variable, bool is_on)
{
    const auto named = list_named(connection);
    if (!named || std::ranges::none_of(*named, concerns)) {
        RETURN_IF_ERROR(named);
        return false;
    }
    const auto now = connection.query(cat("SELECT @@global.", variable, " AS is_on"));
    const auto done =
        now && (now->text(0, "is_on") == "1") == is_on
            ? Result<>()
            : execute_in_a_pause(
                  connection, *named, cat("SET GLOBAL ", variable, is_on ? "=ON" : "=OFF"));
    RETURN_IF_ERROR(done);
    return true;
}

} // namespace

Result<> execute_without_replication(Connection& connection, const std::string& statement)
{
    constexpr unsigned replication_runs = 1198;
    auto done = connection.execute(statement);
    if (done || connection.last_error_number() != replication_runs) {
        return done;
    }
    const auto named = list_named(connection);
    return named ? execute_in_a_pause(connection, *named, statement) : std::move(done);
}

Result<> pass_over_copies_of_feeds(Connection& connection)
{
    const auto switched = switch_in_a_pause(
        connection, &NamedConnection::has_received, "gtid_ignore_duplicates", true);
    RETURN_IF_ERROR(switched);
    return {};
}

Result<> set_receipts(Connection& connection, bool is_on)
{
    constexpr std::string_view variable = "rpl_semi_sync_slave_enabled";
    const auto switched =
        switch_in_a_pause(connection, &NamedConnection::receives, variable, false);
    if (!switched || *switched) {
        RETURN_IF_ERROR(switched);
        return {};
    }
    return connection.execute(cat("SET GLOBAL ", variable, is_on ? "=ON" : "=OFF"));
}

Result<std::vector<std::string>> read_named_appliers(Connection& connection)
{
    const auto named = list_named(connection);
    RETURN_IF_ERROR(named);
    std::vector<std::string> names;
    for (const auto& link : *named) {
        if (link.applies) {
            names.push_back(link.name);
        }
    }
    return names;
}

Result<> start_named_applier(Connection& connection, const std::string& name)
{
    return connection.execute(cat("START SLAVE ", connection.quoted(name), " SQL_THREAD"));
}

} // namespace mmm::db
