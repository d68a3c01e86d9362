// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/applier_workers.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mysql_dialect.h"
#include "lib/model/server/server_version.h"

namespace mmm::db {

namespace {

constexpr std::string_view row_search = "slave_rows_search_algorithms";

struct WorkerWords {
    std::string variable;
    std::string thread; ///< in START and STOP
};

/// MariaDB's number of threads is shared by all links, and cannot change while one of them runs.
WorkerWords worker_words(const Connection& connection)
{
    const auto version = model::ServerVersion::parse(connection.server_version());
    if (!version || version->family == model::ServerFamily::mariadb) {
        return {"slave_parallel_mode", "SLAVE SQL_THREAD"};
    }
    const auto dialect = mysql_dialect(*version);
    return {
        cat(dialect.variable_prefix, "parallel_workers"),
        cat(dialect.replica, " SQL_THREAD", dialect.own_channel)};
}

std::uint64_t read_retries(Connection& connection, const std::string& statement)
{
    // An account without SELECT cannot count them. Its workers then pause after failures only.
    const auto rows = connection.query(statement);
    return rows ? parse_number<std::uint64_t>(rows->text(0, "Value")).value_or(0) : 0;
}

} // namespace

Result<model::Workers> read_workers(Connection& connection)
{
    const auto variable = worker_words(connection).variable;
    const bool is_mariadb = model::is_mariadb(connection.server_version());
    const auto rows = connection.query(
        cat("SELECT @@global.",
            variable,
            " AS setting, @@global.",
            is_mariadb ? "slave_parallel_threads" : variable,
            " AS threads"));
    if (!rows) {
        return Error(rows.error()).during("reading the settings of parallel replication");
    }
    model::Workers workers{rows->text(0, "setting"), is_mariadb ? "none" : "1"};
    workers.is_parallel = parse_number<int>(rows->text(0, "threads")).value_or(0) > 1 &&
                          workers.setting != workers.serial_setting;
    if (workers.is_parallel) {
        workers.retries = read_retries(
            connection,
            is_mariadb ? "SHOW STATUS LIKE 'Slave_retried_transactions'"
                       : "SELECT COUNT_TRANSACTIONS_RETRIES AS Value FROM "
                         "performance_schema.replication_applier_status WHERE CHANNEL_NAME = ''");
    }
    if (!is_mariadb) {
        const auto search = connection.query(cat("SHOW GLOBAL VARIABLES LIKE '", row_search, "'"));
        RETURN_IF_ERROR(search);
        const auto& value = search->text(0, "Value");
        workers.hash_scan = !value.contains("HASH_SCAN") ? "" : value;
    }
    return workers;
}

Result<> restart_applier(Connection& connection, const model::WorkerDecision& decision)
{
    const auto words = worker_words(connection);
    RETURN_IF_ERROR(connection.execute(cat("STOP ", words.thread)));
    const auto& setting = decision.setting;
    auto set = connection.execute(
        cat("SET GLOBAL ",
            words.variable,
            "=",
            parse_number<int>(setting) ? setting : connection.quoted(setting),
            decision.row_search.empty()
                ? ""
                : cat(", GLOBAL ", row_search, "=", connection.quoted(decision.row_search))));
    RETURN_IF_ERROR(connection.execute(cat("START ", words.thread)));
    return set;
}

} // namespace mmm::db
