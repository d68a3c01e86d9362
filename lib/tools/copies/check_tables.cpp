// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/server/sql_name.h"
#include "lib/tools/copies/scratch_server.h"

namespace mmm::copies {

namespace {

constexpr std::chrono::hours longest_check{240};

/// The rows of some engines are on other servers.
constexpr std::string_view list_tables =
    "SELECT TABLE_SCHEMA AS s, TABLE_NAME AS t FROM information_schema.TABLES"
    " WHERE TABLE_TYPE NOT LIKE '%VIEW' AND IFNULL(ENGINE, '') NOT IN ('FEDERATED', 'SPIDER',"
    " 'CONNECT', 'S3') AND TABLE_SCHEMA NOT IN"
    " ('information_schema', 'performance_schema', 'sys') ORDER BY 1, 2";

/// What is wrong with a table; empty for nothing.
std::string fault_of(db::Connection& connection, const std::string& table, CheckDepth depth)
{
    const auto answer = connection.query(
        depth == CheckDepth::opens ? cat("SELECT 1 FROM ", table, " LIMIT 1")
                                   : cat("CHECK TABLE ", table));
    if (!answer) {
        return answer.error().message;
    }
    std::string fault;
    for (std::size_t row = 0; depth == CheckDepth::all_rows && row < answer->size(); ++row) {
        const auto kind = answer->text(row, "Msg_type");
        if (kind == "error" || kind == "Error") {
            fault = answer->text(row, "Msg_text");
        }
    }
    return fault;
}

} // namespace

Result<TableCheck>
check_tables(const ScratchServer& server, CheckDepth depth, const Stopped& stopped)
{
    auto connection = server.connect(Deadline::after(longest_check));
    RETURN_IF_ERROR(connection);
    const auto tables = connection->query(std::string(list_tables));
    RETURN_IF_ERROR(tables);
    TableCheck check;
    for (std::size_t row = 0; row < tables->size(); ++row) {
        if (stopped && stopped()) {
            return was_stopped();
        }
        const auto schema = tables->text(row, "s");
        const auto name = tables->text(row, "t");
        const auto fault =
            fault_of(*connection, cat(model::sql_name(schema), ".", model::sql_name(name)), depth);
        if (!fault.empty()) {
            check.faults.push_back(cat(schema, ".", name, ": ", fault));
        }
        ++check.tables;
    }
    return check;
}

Result<> open_all_tables(const ScratchServer& server, const Stopped& stopped)
{
    const auto checked = check_tables(server, CheckDepth::opens, stopped);
    if (!checked || checked->faults.empty()) {
        RETURN_IF_ERROR(checked);
        return {};
    }
    return Error{Errc::tool_failed, cat("the copy is damaged: ", join(checked->faults, "; "))};
}

} // namespace mmm::copies
