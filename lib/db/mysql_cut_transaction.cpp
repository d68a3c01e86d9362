// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mysql_cut_transaction.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mysql_wait.h"
#include "lib/db/relay_log_reader.h"
#include "lib/model/gtid/mysql_gtid.h"

#include <chrono>
#include <string>
#include <vector>

namespace mmm::db {

namespace {

constexpr std::chrono::milliseconds time_to_look{1000};
constexpr std::chrono::seconds time_to_roll_back{30};

/// What the status of the only channel says.
struct RelayLogProgress {
    std::string received_place;
    model::LogPlace relay_place;
    bool has_read_all = false;
    bool has_applied_all = false; ///< of the transactions that came in full
};

/// Nothing unless an applier by GTID runs, and is short of the place that was received.
std::optional<RelayLogProgress> read_progress(Connection& connection, const MysqlDialect& dialect)
{
    const auto status = connection.query(std::string(dialect.show_replica_status));
    if (!status || status->size() != 1) {
        return std::nullopt;
    }
    const auto column = [&](auto... parts) { return status->text(0, cat(parts...)); };
    const auto state = column(dialect.replica_column, "_SQL_Running_State");
    const auto read = column("Read_", dialect.source_column, "_Log_Pos");
    if (state.empty() || column("Auto_Position") != "1" ||
        read == column("Exec_", dialect.source_column, "_Log_Pos")) {
        return std::nullopt;
    }
    const auto received = model::MysqlGtidSet::parse(column("Retrieved_Gtid_Set"));
    const auto executed = model::MysqlGtidSet::parse(column("Executed_Gtid_Set"));
    return RelayLogProgress{
        cat(column(dialect.source_column, "_Log_File"), ":", read),
        {column("Relay_Log_File"),
         parse_number<std::uint64_t>(column("Relay_Log_Pos")).value_or(0)},
        state.contains("read all relay log"),
        received && executed && executed->covers(*received)};
}

bool waits_for_lost_end(Connection& connection, const MysqlDialect& dialect)
{
    const auto before = read_progress(connection, dialect);
    if (!before || !(before->has_read_all || before->has_applied_all)) {
        return false;
    }
    RelayLogScan scan({});
    const auto read =
        scan_relay_log(connection, scan, before->relay_place, Deadline::after(time_to_look));
    // What is too long to be read here, behind all that is complete, is the cut transaction itself.
    const bool is_long = !read && read.error().code == Errc::timeout && before->has_applied_all;
    if (!(read || is_long) || !scan.is_within_transaction()) {
        return false;
    }
    const auto after = read_progress(connection, dialect);
    return after && after->received_place == before->received_place;
}

} // namespace

Result<> give_up_cut_transaction(Connection& connection, const MysqlDialect& dialect)
{
    if (!waits_for_lost_end(connection, dialect)) {
        return {};
    }
    RETURN_IF_ERROR(connection.execute(cat("STOP ", dialect.replica, " IO_THREAD")));
    const auto sessions = connection.query("SHOW PROCESSLIST");
    RETURN_IF_ERROR(sessions);
    std::vector<std::string> threads;
    for (std::size_t row = 0; row < sessions->size(); ++row) {
        if (sessions->text(row, "User") == "system user") {
            threads.push_back(sessions->text(row, "Id"));
        }
    }
    if (threads.size() < 2) {
        return {}; // an applier without workers stops at once
    }
    for (const auto& thread : threads) {
        static_cast<void>(connection.execute(
            cat("KILL CONNECTION ", thread))); // the first one may take the others with it
    }
    // A STOP that comes before the applier has noticed would wait all the same.
    const auto ended =
        wait_until_applier_stops(connection, dialect, Deadline::after(time_to_roll_back));
    RETURN_IF_ERROR(ended);
    return {};
}

} // namespace mmm::db
