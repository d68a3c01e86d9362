// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/statements.h"

#include "lib/base/cat.h"
#include "tests/simulation/statement_parts.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <array>

namespace simulation {

namespace {

using mmm::cat;
using mmm::db::Rows;

Rows binary_log(Session& session, std::string_view /*sql*/)
{
    return one_row(
        {{"base", "/var/lib/mysql/binlog"},
         {"synced", text_of(session.database->syncs_commits)},
         {"relay_synced", text_of(world().rules.syncs_relay_log)},
         {"relay_base", "relay"}});
}

Rows sessions(Session& session, std::string_view /*sql*/)
{
    std::vector<Rows::Row> rows;
    for (const auto& client : session.database->sessions()) {
        rows.push_back(
            {std::to_string(client.number), "app", client.is_killed ? "Killed" : "Query", ""});
    }
    if (session.database->replica.is_stopping()) {
        rows.push_back({"0", "mmm_agent", "Killed", "STOP SLAVE"});
    }
    return {{"Id", "User", "Command", "Info"}, std::move(rows)};
}

Rows connected_replicas(Session& session, std::string_view sql)
{
    std::vector<Rows::Row> rows;
    for (const auto& host : world().hosts) {
        const auto& replica = host->database.replica;
        if (replica.source() == session.database &&
            replica.receiver() == Replica::Receiver::running) {
            rows.push_back({std::to_string(host->server_id)});
        }
    }
    return {{sql == "SHOW REPLICAS" ? "Server_Id" : "Server_id"}, std::move(rows)};
}

Rows open(Session& session, std::string_view /*sql*/)
{
    session.database->read_only = false;
    session.database->is_opened_by_hand = false;
    world().judge.opened(session.database->host());
    return {};
}

Rows set_lock_wait(Session& session, std::string_view sql)
{
    session.lock_wait = std::chrono::seconds(number_behind(sql, "lock_wait_timeout="));
    return {};
}

Rows end_session(Session& session, std::string_view sql)
{
    session.database->end_session(static_cast<int>(number_behind(sql, "CONNECTION ")));
    return {};
}

constexpr std::array common_statements{
    Statement{"SELECT @@global.log_bin_basename", binary_log},
    Statement{"SELECT EVENT_SCHEMA", do_nothing},
    Statement{"SELECT @@global.extra_port", do_nothing},
    Statement{"SHOW ENGINE INNODB STATUS", do_nothing},
    Statement{"SELECT trx_mysql_thread_id", do_nothing},
    Statement{"SELECT DISTINCT REPLACE(", do_nothing},
    Statement{"SET @mmm_time=", do_nothing},
    Statement{"SET sql_log_off", do_nothing},
    Statement{"SET GLOBAL TRANSACTION READ ", do_nothing},
    Statement{"SET GLOBAL binlog_", do_nothing},
    Statement{"SHOW SLAVE HOSTS", connected_replicas},
    Statement{"SHOW REPLICAS", connected_replicas},
    Statement{"SET GLOBAL offline_mode=", do_nothing},
    Statement{"SHOW PROCESSLIST", sessions},
    Statement{"SET GLOBAL read_only=OFF", open},
    Statement{"SET GLOBAL event_scheduler=", do_nothing},
    Statement{"SET GLOBAL max_connections=", do_nothing},
    Statement{"SET SESSION lock_wait_timeout=", set_lock_wait},
    Statement{"KILL CONNECTION", end_session}};

const Statement* find(std::span<const Statement> statements, std::string_view sql)
{
    const auto found = std::ranges::find_if(statements, [&](const Statement& one) {
        // The last letter first: most statements begin alike.
        const auto size = one.beginning.size();
        return size <= sql.size() && sql[size - 1] == one.beginning.back() &&
               sql.starts_with(one.beginning);
    });
    return found == statements.end() ? nullptr : &*found;
}

} // namespace

bool Session::is_alive() const
{
    return database->listens() && database->life() == life &&
           world().reaches_server(*from, database->host());
}

Rows run_statement(Session& session, const std::string& sql)
{
    session.error_number = 0;
    const bool is_mysql = world().rules.server == mmm::model::ServerFamily::mysql;
    const auto* known = find(is_mysql ? mysql_statements() : mariadb_statements(), sql);
    if (known == nullptr) {
        known = find(common_statements, sql);
    }
    if (known == nullptr) {
        world().give_up(cat("the agent sends a statement that nobody has simulated: ", sql));
    }
    return known->run(session, sql);
}

} // namespace simulation
