// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/own_binary_log.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"

#include <filesystem>

namespace mmm::copies {

namespace {

constexpr std::chrono::seconds log_answer_limit{30};

/// The name of the last file that counts; empty for any.
Result<std::string> read_committed_end(db::Connection& connection, OwnBinaryLog& log)
{
    if (is_mariadb(connection.server_version())) {
        // Unlike the end of the log, this is before the commits that still wait for a replica.
        const auto rows = connection.query("SHOW STATUS LIKE 'binlog\\_snapshot\\_%'");
        std::string file;
        for (std::size_t row = 0; rows && row < rows->size(); ++row) {
            if (rows->text(row, "Variable_name").ends_with("_file")) {
                file = rows->text(row, "Value");
            } else {
                log.end = parse_number<std::uint64_t>(rows->text(row, "Value")).value_or(0);
            }
        }
        RETURN_IF_ERROR(rows);
        return file;
    }
    const auto rows = connection.query(
        "SELECT @@global.gtid_mode AS mode, @@global.gtid_purged AS purged,"
        " @@global.gtid_executed AS executed");
    if (!rows || rows->text(0, "mode") != "ON") {
        RETURN_IF_ERROR(rows);
        return Error{Errc::unsupported, "logs are archived by their GTIDs: set gtid_mode=ON"};
    }
    const auto executed = model::Transactions::parse(rows->text(0, "executed"));
    const auto purged = model::Transactions::parse(rows->text(0, "purged"));
    RETURN_IF_ERROR(executed);
    RETURN_IF_ERROR(purged);
    log.executed = *executed;
    log.purged = *purged;
    return std::string();
}

} // namespace

Result<OwnBinaryLog> read_own_binary_log(const LocalServer& server)
{
    auto connection = server.connect(Deadline::after(log_answer_limit));
    RETURN_IF_ERROR(connection);
    OwnBinaryLog log{.files = {}, .asked_at = wall_clock()};
    const auto last = read_committed_end(*connection, log);
    log.answered_at = wall_clock();
    // Behind the position: a server that is open now was not closed before it.
    const auto settings = !last ? last.error()
                                : connection->query(
                                      "SELECT @@global.log_bin_basename AS base,"
                                      " @@global.read_only IN ('0', 'OFF') AS is_open");
    const auto files = settings ? connection->query("SHOW BINARY LOGS") : settings.error();
    if (!files) {
        return Error(files.error()).during("asking for the binary log");
    }
    log.is_open = settings->text(0, "is_open") == "1";
    const auto directory = std::filesystem::path(settings->text(0, "base")).parent_path();
    for (std::size_t row = 0; row < files->size(); ++row) {
        log.files.push_back(directory / files->text(row, "Log_name"));
        if (files->text(row, "Log_name") == *last) {
            return log;
        }
    }
    if (log.files.empty() || !last->empty()) {
        return Error{Errc::query_failed, "the server does not list its current binary log file"};
    }
    return log;
}

} // namespace mmm::copies
