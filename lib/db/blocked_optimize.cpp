// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/blocked_optimize.h"

#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/db/hold_ups.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/sessions.h"
#include "lib/model/server/server_version.h"

namespace mmm::db {

namespace {

/// `owned` is like "UUID:7#12:9#14,UUID:3#15", where the number after "#" is a session's.
std::optional<std::string> gtid_owned_by(const std::string& session, std::string_view owned)
{
    for (const auto& of_server : split(owned, ",\n")) {
        const auto parts = split(of_server, ":");
        for (const auto& part : parts) {
            if (const auto pair = split(part, "#"); pair.size() == 2 && pair[1] == session) {
                return formatted("{}:{}", parts.front(), pair[0]);
            }
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<BlockedOptimize> blocked_optimize_in(const Rows& sessions, std::string_view owned)
{
    for (std::size_t row = 0; row < sessions.size(); ++row) {
        const auto words = split(to_lower(sessions.text(row, "Info")));
        const auto& session = sessions.text(row, "Id");
        const auto gtid = gtid_owned_by(session, owned);
        if (gtid && sessions.text(row, "User") == "system user" &&
            sessions.text(row, "State") == "Waiting for table metadata lock" && !words.empty() &&
            words.front() == "optimize") {
            return BlockedOptimize{session, *gtid};
        }
    }
    return std::nullopt;
}

Result<std::optional<BlockedOptimize>> find_blocked_optimize(Connection& connection)
{
    const auto look = read_client_look(connection);
    RETURN_IF_ERROR(look);
    if (look->applier_waits_for != model::holder_without_session) {
        return std::optional<BlockedOptimize>();
    }
    // Read on both sides of the list, so that the GTID is that of the listed statement.
    const auto read_owned = [&] { return connection.query("SELECT @@global.gtid_owned AS owned"); };
    const auto before = read_owned();
    const auto sessions = list_processes(connection);
    const auto after = read_owned();
    RETURN_IF_ERROR(before);
    RETURN_IF_ERROR(sessions);
    RETURN_IF_ERROR(after);
    const auto found = blocked_optimize_in(*sessions, before->text(0, "owned"));
    return found == blocked_optimize_in(*sessions, after->text(0, "owned")) ? found : std::nullopt;
}

Result<> skip_optimize(Connection& connection, const BlockedOptimize& blocked)
{
    const auto version = model::ServerVersion::parse(connection.server_version());
    if (!version) {
        return Error{Errc::query_failed, "the server's version is unknown"};
    }
    const auto dialect = mysql_dialect(*version);
    const auto applier = formatted("{} SQL_THREAD{}", dialect.replica, dialect.own_channel);
    for (const auto& statement :
         {formatted("KILL CONNECTION {}", blocked.session),
          formatted("STOP {}", applier),
          formatted("SET GTID_NEXT = {}", connection.quoted(blocked.gtid)),
          std::string("BEGIN"),
          std::string("COMMIT"),
          std::string("SET GTID_NEXT = AUTOMATIC"),
          formatted("START {}", applier)}) {
        RETURN_IF_ERROR(connection.execute(statement));
    }
    return {};
}

} // namespace mmm::db
