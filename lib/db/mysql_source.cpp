// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mysql_source.h"

#include "lib/base/cat.h"
#include "lib/db/error_codes.h"
#include "lib/db/link_options.h"
#include "lib/db/mysql_answers.h"
#include "lib/db/mysql_wait.h"
#include "lib/db/unlogged_queries.h"

#include <utility>
#include <vector>

namespace mmm::db {

namespace {

/// ER_MTS_CHANGE_MASTER_CANT_RUN_WITH_GAPS: 5.6 and 5.7 after a crash with parallel workers.
constexpr std::chrono::seconds gaps_limit{30};

constexpr std::chrono::milliseconds time_for_source{1000};

Result<bool> offers_tls(Connection& connection)
{
    auto status = connection.query("SHOW GLOBAL STATUS LIKE 'Ssl\\_server\\_not\\_after'");
    if (!status) {
        return std::move(status).error().during("checking whether the server offers TLS");
    }
    return !variable_value(*status, "Ssl_server_not_after").empty();
}

/// A receiver cannot prefer TLS, only demand it, and 5.7 often has no certificates. A source that
/// cannot be asked is taken to be set up like its replica.
Result<bool> both_offer_tls(Connection& connection, const Source& source)
{
    auto own = offers_tls(connection);
    if (!own || !*own) {
        return own;
    }
    Endpoint endpoint;
    endpoint.address = source.address;
    endpoint.port = source.port;
    endpoint.tls = Tls::if_demanded;
    endpoint.connect_limit = time_for_source;
    auto there = Connection::open(endpoint, source.account, Deadline::after(time_for_source));
    return !there || offers_tls(*there).value_or(true);
}

Result<bool> uses_gtid(Connection& connection)
{
    auto mode = connection.query("SELECT @@global.gtid_mode AS gtid_mode");
    if (!mode) {
        return std::move(mode).error().during("reading gtid_mode");
    }
    return mode->text(0, "gtid_mode") == "ON";
}

/// Lets the applier execute what parallel workers left out between them when they were killed.
Result<> fill_gaps(Connection& connection, const MysqlDialect& dialect)
{
    auto started = connection.execute(cat(
        "START ", dialect.replica, " SQL_THREAD UNTIL SQL_AFTER_MTS_GAPS", dialect.own_channel));
    if (!started) {
        return std::move(started).error().during(
            "applying transactions that parallel replication workers left out");
    }
    auto stopped = wait_until_applier_stops(connection, dialect, Deadline::after(gaps_limit));
    RETURN_IF_ERROR(stopped);
    return *stopped ? Result<>()
                    : Result<>(Error{
                          Errc::timeout,
                          "the replication SQL thread timed out applying transactions that "
                          "parallel workers left out"});
}

} // namespace

std::string change_source_statement(const MysqlDialect& dialect, const SourceOptions& options)
{
    std::vector<std::string> list;
    const auto add = [&](std::string_view name, std::string_view value) {
        list.push_back(cat(dialect.source_option, name, "=", value));
    };
    add("HOST", options.address);
    add("PORT", std::to_string(options.port));
    add("USER", options.user);
    add("PASSWORD", options.password);
    add("CONNECT_RETRY", "1");
    // 0 means "for ever" only for logins. If the source lets the replica in twice in a row and
    // sends no event, 0 ends the I/O thread, often without an error, as if a DBA had stopped it.
    add("RETRY_COUNT", "2147483647");
    add("HEARTBEAT_PERIOD", "1");
    if (options.at_once) {
        add("DELAY", "0");
    }
    add("SSL", options.tls ? "1" : "0");
    if (dialect.has_public_key_option) {
        // Else caching_sha2_password lets nobody in without TLS.
        list.push_back(
            dialect.source_option == "SOURCE_" ? "GET_SOURCE_PUBLIC_KEY=1"
                                               : "GET_MASTER_PUBLIC_KEY=1");
    }
    list.push_back("IGNORE_SERVER_IDS=()");
    if (!options.log_file.empty()) {
        add("AUTO_POSITION", "0");
        add("LOG_FILE", options.log_file);
        add("LOG_POS", std::to_string(options.log_position));
    } else if (!options.is_for_receiver) {
        add("AUTO_POSITION", "1");
    }
    return cat(
        dialect.change_source, " ", join(list, ", "), options.tls_files, dialect.own_channel);
}

Result<> point_at_source(Connection& connection, const MysqlDialect& dialect, const Source& source)
{
    const auto by_gtid = uses_gtid(connection);
    RETURN_IF_ERROR(by_gtid);
    if (!*by_gtid && !source.place) {
        return Error{
            Errc::refused,
            cat("without GTID, replication needs a binlog position of ",
                source.address,
                " to start from; point replication at that host by hand, or set gtid_mode=ON "
                "on all hosts")};
    }
    const auto files = tls_files_for(source);
    const auto tls = files && !files->empty() ? Result(true) : both_offer_tls(connection, source);
    RETURN_IF_ERROR(tls);
    SourceOptions options{
        connection.quoted(source.address),
        source.port,
        connection.quoted(source.account.user),
        connection.quoted(source.account.password),
        *tls,
        source.at_once};
    options.is_for_receiver = source.is_for_receiver;
    if (files) {
        options.tls_files = tls_file_options(connection, dialect.source_option, *files);
    }
    if (!*by_gtid) {
        options.log_file = connection.quoted(source.place->file);
        options.log_position = source.place->position;
    }
    const auto statement = change_source_statement(dialect, options);
    auto changed = execute_with_password(connection, statement);
    if (!changed && connection.last_error_number() == workers_left_gaps) {
        auto filled = fill_gaps(connection, dialect);
        changed = filled ? execute_with_password(connection, statement) : std::move(filled);
    }
    return changed ? std::move(changed)
                   : Result<>(std::move(changed).error().during(
                         cat("pointing replication at ", source.address)));
}

} // namespace mmm::db
