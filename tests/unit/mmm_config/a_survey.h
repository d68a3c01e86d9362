// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What servers answer to the questions of a survey.
#pragma once

#include "lib/base/cat.h"
#include "lib/tools/setup/server_survey.h"

#include <string>

namespace mmm::config_tool {

/// As the client prints them, for a new MariaDB server.
inline std::string answers_of_new_server()
{
    return "#answer\nidentity\nversion\tserver_id\tread_only\n10.11.6-MariaDB\t1\t0\n"
           "#answer\nvariables\nVariable_name\tValue\nbind_address\t\nlog_bin\tOFF\n"
           "#answer\nlink\n#answer\nlog\n#answer\ntables\n#answer\nreaders\n#answer\nevents\n";
}

inline ServerSurvey empty_server()
{
    ServerSurvey server;
    server.facts.version = "10.11.6-MariaDB";
    server.facts.identity.server_id = 1;
    server.facts.read_only = false;
    server.facts.semi_sync.available = true;
    server.variables = {
        {"server_id", "1"},
        {"log_bin", "OFF"},
        {"log_slave_updates", "OFF"},
        {"gtid_strict_mode", "OFF"},
        {"sync_binlog", "0"},
        {"innodb_flush_log_at_trx_commit", "1"},
        {"auto_increment_increment", "1"},
        {"auto_increment_offset", "1"},
        {"event_scheduler", "OFF"}};
    return server;
}

inline ServerSurvey primary_server(std::uint32_t id = 11)
{
    auto server = empty_server();
    server.facts.identity.server_id = id;
    server.facts.executed = *model::Transactions::parse("0-11-100");
    server.variables["server_id"] = cat(id);
    server.variables["log_bin"] = "ON";
    server.tables = {"shop.orders"};
    return server;
}

inline ServerSurvey replica_server(std::uint32_t id, const std::string& source = "192.168.0.65")
{
    auto server = primary_server(id);
    server.facts.read_only = true;
    auto& link = server.facts.link.emplace();
    link.source_host = source;
    link.source_port = 3306;
    link.receiver = model::Receiver::running;
    link.applier_running = true;
    server.link_user = "repl";
    return server;
}

inline ServerSurvey as_mysql(ServerSurvey server, const std::string& gtid_mode)
{
    server.facts.version = "8.0.33";
    server.facts.family = model::ServerFamily::mysql;
    server.facts.uses_gtid = gtid_mode == "ON";
    server.facts.executed = {};
    server.variables["gtid_mode"] = gtid_mode;
    return server;
}

} // namespace mmm::config_tool
