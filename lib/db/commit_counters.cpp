// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/commit_counters.h"

#include "lib/base/text.h"
#include "lib/db/mysql_semi_sync.h"
#include "lib/model/server/server_version.h"

namespace mmm::db {

Result<model::CommitCounters> read_commit_counters(Connection& connection)
{
    if (!model::is_mariadb(connection.server_version())) {
        const auto status = read_mysql_semi_sync_status(connection);
        RETURN_IF_ERROR(status);
        return model::CommitCounters{.replicas = status->replicas};
    }
    // With GLOBAL the server would add up the status of all sessions, for the same answer.
    const auto status = connection.query("SHOW STATUS LIKE 'Rpl_semi_sync_master%'");
    RETURN_IF_ERROR(status);
    model::CommitCounters counters;
    for (std::size_t row = 0; row < status->size(); ++row) {
        const auto& name = status->text(row, "Variable_name");
        const auto value = parse_number<std::uint64_t>(status->text(row, "Value")).value_or(0);
        if (name.ends_with("_wait_sessions")) {
            counters.waiting = static_cast<std::int64_t>(value); // -1 is printed as 2^64 - 1
        } else if (name.ends_with("_yes_tx")) {
            counters.acknowledged = value;
        } else if (name.ends_with("_no_tx")) {
            counters.unacknowledged = value;
        } else if (name.ends_with("_get_ack")) {
            counters.replies = value;
        } else if (name.ends_with("_clients")) {
            counters.replicas = value;
        }
    }
    return counters;
}

Result<unsigned> read_extra_port(Connection& connection)
{
    if (!model::is_mariadb(connection.server_version())) {
        return 0U;
    }
    const auto rows = connection.query("SELECT @@global.extra_port AS port");
    RETURN_IF_ERROR(rows);
    return parse_number<unsigned>(rows->text(0, "port")).value_or(0);
}

} // namespace mmm::db
