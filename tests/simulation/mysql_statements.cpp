// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The dialect of MySQL 8.4 (lib/db/mysql_server.cpp and its neighbours).
#include "tests/simulation/mysql_database.h"
#include "tests/simulation/mysql_log.h"
#include "tests/simulation/mysql_replica.h"
#include "tests/simulation/statement_parts.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>

namespace simulation {

namespace {

using mmm::db::Rows;

std::string on_or_off(bool value)
{
    return value ? "ON" : "OFF";
}

// Facts

Rows facts(Session& session, std::string_view /*sql*/)
{
    const auto& database = as_mysql(*session.database);
    const auto server = database.host().server_id;
    std::string owned;
    for (const auto& gtid : database.gtids_under_way()) {
        owned += uuid_of(gtid.server) + ":" + std::to_string(gtid.sequence) + "#1";
    }
    return one_row(
        {{"server_id", std::to_string(server)},
         {"server_uuid", uuid_of(database.uuid())},
         {"read_only", text_of(database.read_only)},
         {"offline_mode", "0"},
         {"gtid_mode", "ON"},
         {"gtid_owned", owned},
         {"gtid_executed", database.executed().to_text()}});
}

Rows replication_status(Session& session, std::string_view /*sql*/)
{
    return session.database->replica.status();
}

Rows log_status(Session& session, std::string_view /*sql*/)
{
    const auto& log = session.database->log;
    const auto& file = log.files().back();
    return one_row({{"File", log.name_of(file)}, {"Position", std::to_string(log.size_of(file))}});
}

Rows semi_sync_settings(Session& session, std::string_view /*sql*/)
{
    const auto& semi_sync = session.database->semi_sync;
    return names_and_values(
        {{"rpl_semi_sync_replica_enabled", on_or_off(semi_sync.replica_enabled)},
         {"rpl_semi_sync_source_enabled", on_or_off(semi_sync.enabled)},
         {"rpl_semi_sync_source_timeout", std::to_string(semi_sync.timeout_ms)},
         {"rpl_semi_sync_source_wait_no_replica", on_or_off(semi_sync.waits_alone)},
         {"rpl_semi_sync_source_wait_point", "AFTER_SYNC"}});
}

Rows semi_sync_status(Session& session, std::string_view /*sql*/)
{
    const auto& database = *session.database;
    const auto& semi_sync = database.semi_sync;
    return names_and_values(
        {{"Rpl_semi_sync_source_status", on_or_off(semi_sync.active)},
         {"Rpl_semi_sync_source_clients", std::to_string(database.semi_sync_replicas())},
         {"Rpl_semi_sync_source_wait_sessions", std::to_string(database.waiting())},
         {"Rpl_semi_sync_source_yes_tx", std::to_string(semi_sync.acknowledged)}});
}

Rows mode(Session& /*session*/, std::string_view /*sql*/)
{
    return one_row({{"gtid_mode", "ON"}, {"offline_mode", "0"}});
}

// Logs

Rows relay_log_events(Session& session, std::string_view sql)
{
    const auto& replica = static_cast<const MysqlReplica&>(session.database->replica);
    const auto* file = replica.find(quoted_behind(sql, " IN "));
    if (file == nullptr) {
        return fail_to_show(session, false);
    }
    return show_mysql_events(
        relay_file_name(file->number),
        replica.part_of(*file),
        file->before.to_text(),
        number_behind(sql, " FROM "),
        number_behind(sql, " LIMIT "));
}

Rows log_events(Session& session, std::string_view sql)
{
    const auto& log = session.database->log;
    const auto name = quoted_behind(sql, " IN ");
    const auto* file = log.find(name);
    if (file == nullptr) {
        return fail_to_show(session, false);
    }
    GtidSet before;
    for (std::size_t i = 0; i < file->first; ++i) {
        before.add(log.transactions()[i].gtid);
    }
    return show_mysql_events(
        name,
        log.part_of(*file),
        before.to_text(),
        number_behind(sql, " FROM "),
        number_behind(sql, " LIMIT "));
}

// Replication

Rows change_source(Session& session, std::string_view sql)
{
    auto& replica = session.database->replica;
    const auto address = quoted_behind(sql, "SOURCE_HOST");
    const bool is_for_receiver =
        !address.empty() && sql.find("AUTO_POSITION") == std::string_view::npos;
    if (is_for_receiver && replica.applier_runs() &&
        replica.receiver() == Replica::Receiver::stopped) {
        replica.move_receiver(address);
        return {};
    }
    if (replicates(replica)) {
        return runs_already(session);
    }
    if (!address.empty()) {
        replica.point_at(address);
    } else if (sql.find("RELAY_LOG_POS=") != std::string_view::npos) {
        replica.apply_from(
            quoted_behind(sql, "RELAY_LOG_FILE="), number_behind(sql, "RELAY_LOG_POS="));
    }
    return {};
}

Rows wait_for_set(Session& session, std::string_view sql)
{
    const auto& database = as_mysql(*session.database);
    const auto wanted = GtidSet::parse(quoted_behind(sql, "GTID_SET("));
    const bool is_there = wait_until(
        session, seconds_behind(sql, "', "), [&] { return database.executed().covers(wanted); });
    return one_row({{"waited", is_there ? "0" : "1"}});
}

Rows is_executed(Session& session, std::string_view sql)
{
    const auto asked = GtidSet::parse(quoted_behind(sql, "GTID_SUBSET("));
    return one_row({{"done", text_of(as_mysql(*session.database).executed().covers(asked))}});
}

Rows rest(Session& /*session*/, std::string_view sql)
{
    world().scheduler.wait(seconds_behind(sql, "SLEEP("));
    return {};
}

// Settings

Rows set_semi_sync(Session& session, std::string_view sql)
{
    auto& database = *session.database;
    auto& semi_sync = database.semi_sync;
    const bool on = sql.ends_with("=ON");
    if (sql.find("replica_enabled") != std::string_view::npos) {
        semi_sync.replica_enabled = on;
    } else if (sql.find("source_enabled") != std::string_view::npos) {
        if (on && !semi_sync.enabled) {
            semi_sync.active = semi_sync.waits_alone || database.semi_sync_replicas() > 0;
        }
        semi_sync.enabled = on;
    } else if (sql.find("wait_no_replica") != std::string_view::npos) {
        semi_sync.waits_alone = on;
    } else if (sql.find("source_timeout") != std::string_view::npos) {
        semi_sync.timeout_ms = number_behind(sql, "source_timeout=");
    }
    database.look_at_semi_sync();
    return {};
}

// Empty transactions in the place of another server's (Server::accept_as_empty())

Rows set_next_gtid(Session& session, std::string_view sql)
{
    const auto text = quoted_behind(sql, "gtid_next=");
    session.next_gtid = text == "AUTOMATIC" ? std::nullopt : std::optional(parse_mysql_gtid(text));
    return {};
}

/// One that is there already is passed over (Reference Manual, "gtid_next").
Rows commit(Session& session, std::string_view /*sql*/)
{
    auto& database = *session.database;
    const auto& logged = database.log.transactions();
    const auto gtid = session.next_gtid.value();
    if (std::ranges::find(logged, gtid, &Transaction::gtid) != logged.end()) {
        return {};
    }
    const auto is_committed = std::make_shared<bool>(false);
    Transaction transaction;
    transaction.kind = Transaction::Kind::empty;
    transaction.gtid = gtid;
    database.commit(transaction, [=](Fate fate) { *is_committed = fate != Fate::unknown; });
    wait_until(session, 3600 * second, [&] { return *is_committed; });
    return {};
}

constexpr std::array statements{
    Statement{"SELECT @@global.server_id AS server_id", facts},
    Statement{"SHOW REPLICA STATUS", replication_status},
    Statement{"SHOW BINARY LOG STATUS", log_status},
    Statement{"SHOW GLOBAL VARIABLES LIKE 'rpl\\_semi\\_sync", semi_sync_settings},
    Statement{"SHOW GLOBAL STATUS LIKE 'Rpl\\_semi\\_sync", semi_sync_status},
    Statement{"SHOW GLOBAL STATUS LIKE 'Ssl\\_server\\_not\\_after'", do_nothing},
    Statement{"SELECT @@global.gtid_mode AS gtid_mode", mode},
    Statement{"SELECT @@global.offline_mode AS offline_mode", mode},
    Statement{"SELECT WAIT_FOR_EXECUTED_GTID_SET(", wait_for_set},
    Statement{"SELECT GTID_SUBSET(", is_executed},
    Statement{"DO SLEEP(", rest},
    Statement{"SHOW BINLOG EVENTS", log_events},
    Statement{"SHOW RELAYLOG EVENTS", relay_log_events},
    Statement{"START REPLICA", start_replication},
    Statement{"STOP REPLICA", stop_replication},
    Statement{"RESET REPLICA ALL", forget_source},
    Statement{"CHANGE REPLICATION SOURCE TO", change_source},
    Statement{"SET GLOBAL super_read_only=ON", close_for_writes},
    Statement{"SET GLOBAL rpl_semi_sync_", set_semi_sync},
    Statement{"SET SESSION gtid_next=", set_next_gtid},
    Statement{"BEGIN", do_nothing},
    Statement{"COMMIT", commit}};

} // namespace

std::span<const Statement> mysql_statements()
{
    return statements;
}

} // namespace simulation
