// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MariaDB's dialect (lib/db/mariadb_server.cpp and its neighbours).
#include "lib/base/cat.h"
#include "tests/simulation/mariadb_database.h"
#include "tests/simulation/mariadb_replica.h"
#include "tests/simulation/statement_parts.h"
#include "tests/simulation/world.h"

#include <array>
#include <optional>

namespace simulation {

namespace {

using mmm::cat;
using mmm::db::Rows;

constexpr unsigned conflicting_position = 1948;

MariadbDatabase& database_of(Session& session)
{
    return as_mariadb(*session.database);
}

// Facts

std::string current_position(const MariadbDatabase& database)
{
    auto position = database.slave_position;
    for (const auto& [domain, gtid] : database.log.position()) {
        auto& mine = position[domain];
        if (gtid.server == database.host().server_id && gtid.sequence > mine.sequence) {
            mine = gtid;
        }
    }
    std::erase_if(position, [](const auto& entry) { return entry.second.sequence == 0; });
    return to_text(position);
}

Rows facts(Session& session, std::string_view /*sql*/)
{
    const auto& database = database_of(session);
    const auto& semi_sync = database.semi_sync;
    return one_row(
        {{"server_id", std::to_string(database.host().server_id)},
         {"read_only", text_of(database.read_only)},
         {"gtid_binlog_pos", to_text(database.log.position())},
         {"gtid_slave_pos", to_text(database.slave_position)},
         {"gtid_binlog_state", database.log.state_text()},
         {"semi_sync_source", text_of(semi_sync.enabled)},
         {"semi_sync_wait_point", "AFTER_SYNC"},
         {"semi_sync_timeout", std::to_string(semi_sync.timeout_ms)},
         {"semi_sync_waits_alone", text_of(semi_sync.waits_alone)},
         {"semi_sync_replica", text_of(semi_sync.replica_enabled)}});
}

Rows replication_status(Session& session, std::string_view /*sql*/)
{
    return session.database->replica.status();
}

Rows semi_sync_status(Session& session, std::string_view /*sql*/)
{
    const auto& database = *session.database;
    const auto& semi_sync = database.semi_sync;
    return names_and_values(
        {{"Rpl_semi_sync_master_status", semi_sync.active ? "ON" : "OFF"},
         {"Rpl_semi_sync_master_clients", std::to_string(database.semi_sync_replicas())},
         {"Rpl_semi_sync_master_wait_sessions", std::to_string(database.waiting())},
         {"Rpl_semi_sync_master_no_tx", std::to_string(semi_sync.unacknowledged)},
         {"Rpl_semi_sync_master_get_ack", std::to_string(semi_sync.replies)},
         {"Rpl_semi_sync_master_yes_tx", std::to_string(semi_sync.acknowledged)}});
}

Rows position(Session& session, std::string_view /*sql*/)
{
    return one_row({{"position", current_position(database_of(session))}});
}

Rows log_domain(Session& session, std::string_view /*sql*/)
{
    return one_row(
        {{"domain", std::to_string(database_of(session).domain)},
         {"server_id", std::to_string(session.database->host().server_id)},
         {"parallel_threads", "4"},
         {"read_only", text_of(database_of(session).read_only)}});
}

// Logs

Rows log_events(Session& session, std::string_view sql)
{
    const auto& database = *session.database;
    const auto file = quoted_behind(sql, " IN ");
    const auto from = number_behind(sql, " FROM ");
    const auto limit = static_cast<std::size_t>(number_behind(sql, " LIMIT "));
    std::optional<Rows> rows;
    bool is_there = false;
    if (sql.starts_with("SHOW RELAYLOG")) {
        const auto& replica = static_cast<const MariadbReplica&>(database.replica);
        const auto name = replica.relay_file();
        is_there = file.empty() || file == name;
        rows = show_events(name, replica.relay_log(), "", file.empty() ? 4 : from, limit);
    } else if (const auto* part = database.log.find(file)) {
        is_there = true;
        Position before;
        for (std::size_t i = 0; i < part->first; ++i) {
            const auto& gtid = database.log.transactions()[i].gtid;
            before[gtid.domain] = gtid;
        }
        rows = show_events(file, database.log.part_of(*part), to_text(before), from, limit);
    }
    return is_there && rows ? *rows : fail_to_show(session, is_there);
}

// Replication

Rows change_source(Session& session, std::string_view sql)
{
    auto& replica = session.database->replica;
    if (replicates(replica)) {
        return runs_already(session);
    }
    if (const auto address = quoted_behind(sql, "MASTER_HOST"); !address.empty()) {
        replica.point_at(address);
    } else if (sql.find("RELAY_LOG_POS=") != std::string_view::npos) {
        replica.apply_from("", number_behind(sql, "RELAY_LOG_POS="));
    }
    return {};
}

Rows start_slave(Session& session, std::string_view sql)
{
    const auto until = quoted_behind(sql, "master_gtid_pos=");
    static_cast<MariadbReplica&>(session.database->replica)
        .set_until(until.empty() ? std::nullopt : std::optional(parse_position(until)));
    return start_replication(session, sql);
}

/// Under gtid_strict_mode own transactions must not lie behind the position (rpl_gtid_pos_check()).
std::optional<Gtid> own_behind(const MariadbDatabase& database, const Position& position)
{
    for (const auto& [domain, gtid] : database.log.position()) {
        const auto asked = position.find(domain);
        if (gtid.server == database.host().server_id &&
            (asked == position.end() || asked->second.sequence < gtid.sequence)) {
            return gtid;
        }
    }
    return std::nullopt;
}

/// One position, or two in one statement: the server counts on from the first one then.
Rows set_slave_position(Session& session, std::string_view sql)
{
    if (const auto second = sql.find(", GLOBAL "); second != std::string_view::npos) {
        auto refused = set_slave_position(session, sql.substr(0, second));
        return session.error_number != 0 ? refused
                                         : set_slave_position(session, sql.substr(second + 2));
    }
    auto& database = database_of(session);
    if (replicates(database.replica)) {
        return runs_already(session);
    }
    const bool is_current = sql.find("@@global.gtid_current_pos") != std::string_view::npos;
    const auto position = parse_position(
        is_current ? current_position(database) : quoted_behind(sql, "gtid_slave_pos="));
    const bool is_strict = sql.find("gtid_strict_mode=OFF") == std::string_view::npos;
    if (const auto own = is_strict ? own_behind(database, position) : std::nullopt) {
        return fail(
            session,
            conflicting_position,
            cat("Specified value for @@gtid_slave_pos conflicts with the binary log, which has ",
                to_text(*own)));
    }
    database.slave_position = position;
    database.count_from(position);
    return {};
}

Rows wait_for_position(Session& session, std::string_view sql)
{
    const auto& database = database_of(session);
    const auto wanted = parse_position(quoted_behind(sql, "MASTER_GTID_WAIT("));
    const bool is_there = wait_until(session, seconds_behind(sql, "', "), [&] {
        return covers(database.slave_position, wanted);
    });
    return one_row({{"waited", is_there ? "0" : "-1"}});
}

// Settings

Rows set_semi_sync(Session& session, std::string_view sql)
{
    auto& database = *session.database;
    auto& semi_sync = database.semi_sync;
    const bool on = sql.ends_with("=ON");
    if (sql.find("slave_enabled") != std::string_view::npos) {
        semi_sync.replica_enabled = on;
    } else if (sql.find("master_enabled") != std::string_view::npos) {
        if (on && !semi_sync.enabled) {
            semi_sync.active = semi_sync.waits_alone || database.semi_sync_replicas() > 0;
        }
        semi_sync.enabled = on;
    } else if (sql.find("wait_no_slave") != std::string_view::npos) {
        semi_sync.waits_alone = on;
    } else if (sql.find("master_timeout") != std::string_view::npos) {
        semi_sync.timeout_ms = number_behind(sql, "master_timeout=");
    }
    database.look_at_semi_sync();
    return {};
}

Rows set_domain(Session& session, std::string_view sql)
{
    database_of(session).domain = static_cast<std::uint32_t>(number_behind(sql, "gtid_domain_id="));
    return {};
}

constexpr std::array statements{
    Statement{"SELECT @@global.server_id AS server_id", facts},
    Statement{"SHOW ALL SLAVES STATUS", replication_status},
    Statement{"SHOW SLAVE STATUS", replication_status},
    Statement{"SHOW STATUS LIKE 'Rpl_semi_sync_master%'", semi_sync_status},
    Statement{"SELECT @@global.gtid_current_pos AS position", position},
    Statement{"SELECT @@global.gtid_domain_id", log_domain},
    Statement{"SELECT MASTER_GTID_WAIT(", wait_for_position},
    Statement{"SHOW BINLOG EVENTS", log_events},
    Statement{"SHOW RELAYLOG EVENTS", log_events},
    Statement{"SHOW MASTER STATUS", do_nothing},
    Statement{"START SLAVE", start_slave},
    Statement{"STOP SLAVE", stop_replication},
    Statement{"RESET SLAVE ALL", forget_source},
    Statement{"CHANGE MASTER TO", change_source},
    Statement{"SET GLOBAL gtid_slave_pos=", set_slave_position},
    Statement{"BEGIN NOT ATOMIC DECLARE strict", set_slave_position},
    Statement{"SET GLOBAL read_only=ON", close_for_writes},
    Statement{"SET GLOBAL rpl_semi_sync_", set_semi_sync},
    Statement{"SET GLOBAL gtid_domain_id=", set_domain}};

} // namespace

std::span<const Statement> mariadb_statements()
{
    return statements;
}

} // namespace simulation
