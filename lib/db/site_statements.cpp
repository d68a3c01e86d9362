// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/site_statements.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/error_codes.h"
#include "lib/db/scheduled_events.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_version.h"

#include <algorithm>

namespace mmm::db {

Result<model::SiteTerm> read_site_term(Connection& connection)
{
    constexpr unsigned no_such_schema = 1049;
    constexpr unsigned no_such_table = 1146;
    const auto rows = connection.query(
        "SELECT number, is_handover FROM mmm.site_terms ORDER BY number DESC LIMIT 1");
    if (const auto number = connection.last_error_number();
        number == table_access_denied || number == no_such_schema || number == no_such_table) {
        return Error{
            Errc::access_denied,
            "the table mmm.site_terms is missing, or the account has no privilege to read it"};
    }
    if (!rows) {
        return Error(rows.error()).during("reading the table mmm.site_terms");
    }
    return model::SiteTerm{
        parse_number<std::uint64_t>(rows->text(0, "number")).value_or(0),
        rows->text(0, "is_handover") == "1"};
}

Result<> write_site_term(Connection& connection, const model::SiteTerm& term)
{
    return connection.execute(
        cat("INSERT IGNORE INTO mmm.site_terms (number, is_handover) VALUES (",
            term.number,
            term.is_handover ? ", 1)" : ", 0)"));
}

Result<> remove_site_term(Connection& connection, std::uint64_t number)
{
    return connection.execute(cat("DELETE FROM mmm.site_terms WHERE number = ", number));
}

Result<bool> has_local_agent(Connection& connection, const std::string& agent_user)
{
    const auto rows = connection.query(
        cat("SELECT 1 FROM mysql.user WHERE Host = 'localhost' AND User IN ('mmm_agent', ",
            connection.quoted(agent_user),
            ")"));
    RETURN_IF_ERROR(rows);
    return !rows->empty();
}

Result<> close_foreign_server(Connection& connection)
{
    const auto bounded = connection.execute("SET SESSION lock_wait_timeout=3");
    RETURN_IF_ERROR(bounded);
    return connection.execute(
        model::version_has(connection.server_version(), model::Capability::super_read_only)
            ? "SET GLOBAL super_read_only=ON"
            : "SET GLOBAL read_only=ON");
}

Result<> stop_foreign_events(Connection& connection)
{
    const auto rows = connection.query("SELECT @@GLOBAL.event_scheduler AS state");
    if (!rows) {
        return Error(rows.error()).during("checking the event scheduler");
    }
    const bool is_disabled = !rows->empty() && rows->text(0, "state") == "DISABLED";
    return is_disabled ? Result<>() : run_scheduled_events(connection, false);
}

Result<std::vector<std::uint32_t>> read_replica_ids(Connection& connection)
{
    const bool has_new_names =
        model::version_has(connection.server_version(), model::Capability::replica_statements);
    const auto rows = connection.query(has_new_names ? "SHOW REPLICAS" : "SHOW SLAVE HOSTS");
    if (!rows) {
        return Error(rows.error()).during("listing the replicas");
    }
    std::vector<std::uint32_t> ids;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        ids.push_back(
            parse_number<std::uint32_t>(rows->text(row, has_new_names ? "Server_Id" : "Server_id"))
                .value_or(0));
    }
    std::ranges::sort(ids);
    return ids;
}

} // namespace mmm::db
