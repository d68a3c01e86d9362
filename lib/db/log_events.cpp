// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/log_events.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/error_codes.h"
#include "lib/db/mysql_dialect.h"
#include "lib/model/server/server_version.h"

#include <algorithm>

namespace mmm::db {

namespace {

constexpr unsigned error_when_showing_events = 1220;

template<typename Number>
Number number_in(const Rows& rows, std::size_t row, std::string_view column)
{
    return parse_number<Number>(rows.text(row, column)).value_or(0);
}

/// What had been logged before this file began.
Result<model::Transactions> logged_before(Connection& connection, const std::string& file)
{
    const auto events = read_log_events(connection, model::LogKind::binary, {file, 4}, 3);
    if (!events) {
        return events.error().code == Errc::timeout
                   ? events.error()
                   : Error{Errc::refused, cat("its binary log ", file, " cannot be read")};
    }
    if (!model::is_mariadb(connection.server_version())) {
        const auto previous = std::ranges::find(*events, "Previous_gtids", &model::LogEvent::type);
        return model::Transactions::parse(previous == events->end() ? "" : previous->info);
    }
    const auto position = connection.query(
        cat("SELECT BINLOG_GTID_POS(", connection.quoted(file), ", 4) AS position"));
    RETURN_IF_ERROR(position);
    return model::Transactions::parse(position->text(0, "position"));
}

} // namespace

Result<std::vector<model::LogEvent>> read_log_events(
    Connection& connection, model::LogKind kind, const model::LogPlace& from, std::size_t limit)
{
    auto rows = connection.query(
        cat("SHOW ",
            kind == model::LogKind::binary ? "BINLOG" : "RELAYLOG",
            " EVENTS IN ",
            connection.quoted(from.file),
            " FROM ",
            from.position,
            " LIMIT ",
            limit,
            kind == model::LogKind::relay ? own_channel_of(connection.server_version()) : ""));
    if (!rows) {
        auto error = std::move(rows).error();
        if (connection.last_error_number() == error_when_showing_events) {
            error.code = error.message.contains(no_such_log) ? Errc::conflict : Errc::refused;
        }
        return std::move(error).during(cat("reading the log from ", from.to_text(), " on"));
    }
    if (!rows->empty() && number_in<std::uint64_t>(*rows, 0, "Pos") != from.position) {
        // MySQL 8.0 and later go on to the next event without a word.
        return Error{
            Errc::refused,
            cat("could not read the log from ",
                from.to_text(),
                " on: that position is not the start of a log event")};
    }
    std::vector<model::LogEvent> events;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        events.push_back(
            {{rows->text(row, "Log_name"), number_in<std::uint64_t>(*rows, row, "Pos")},
             rows->text(row, "Event_type"),
             number_in<std::uint32_t>(*rows, row, "Server_id"),
             number_in<std::uint64_t>(*rows, row, "End_log_pos"),
             rows->text(row, "Info")});
    }
    return events;
}

std::string_view log_end_statement(std::string_view server_version)
{
    return mysql_dialect(
               model::ServerVersion::parse(server_version).value_or(model::ServerVersion{}))
        .show_binlog_status;
}

Result<BinaryLog> read_binary_log(Connection& connection)
{
    auto rows = connection.query(
        "SELECT @@global.log_bin_basename AS base, @@global.sync_binlog = 1 AND"
        " @@global.innodb_flush_log_at_trx_commit = 1 AS synced,"
        " @@global.sync_relay_log = 1 AS relay_synced,"
        " @@global.relay_log_basename AS relay_base,"
        " @@global.innodb_flush_log_at_trx_commit = 0 AS in_memory");
    if (!rows) {
        return std::move(rows).error().during("finding the binary log's files");
    }
    return BinaryLog{
        rows->text(0, "base"),
        rows->text(0, "synced") == "1",
        rows->text(0, "relay_synced") == "1",
        model::version_has(connection.server_version(), model::Capability::gtids_stored_with_data),
        rows->text(0, "relay_base"),
        rows->text(0, "in_memory") == "1"};
}

Result<> try_as_source(Connection& connection, const model::Transactions& held)
{
    const auto files = connection.query("SHOW BINARY LOGS");
    RETURN_IF_ERROR(files);
    for (auto row = files->size(); row > 0; --row) {
        const auto before = logged_before(connection, files->text(row - 1, "Log_name"));
        RETURN_IF_ERROR(before);
        if (held.covers(before->of_writers())) {
            return {};
        }
    }
    return Error{Errc::refused, "it has purged binary logs that this host has not received yet"};
}

} // namespace mmm::db
