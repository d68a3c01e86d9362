// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/server_in_use.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/local_changes.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

bool is_mysql(const ServerSurvey& server)
{
    return server.facts.family == model::ServerFamily::mysql;
}

bool needs_gtids(const ServerSurvey& server, const PlaceInCluster& place)
{
    return is_mysql(server) && place.uses_gtid && server.variable("gtid_mode") != "ON";
}

} // namespace

bool is_known_by_its_id(const ServerSurvey& server)
{
    return server.facts.identity.server_id != 0 &&
           (server.takes_part_in_replication() ||
            (server.is_on("log_bin") && server.facts.uses_gtid));
}

std::string reason_to_restart(const ServerSurvey& server, const PlaceInCluster& place)
{
    if (!server.is_on("log_bin")) {
        return "it has no binary log";
    }
    if (const auto bound = server.variable("bind_address");
        !contains({"", "*", "0.0.0.0", "::"}, bound)) {
        return cat("it listens on ", bound, " only");
    }
    // 5.7.6 has brought both the channels and a gtid_mode that can be set.
    if (needs_gtids(server, place) &&
        !model::version_has(server.facts.version, model::Capability::channels)) {
        return "this version cannot switch GTIDs on while it runs";
    }
    // Of two masters that replicate from each other, a writable one may be the primary.
    const auto& link = server.facts.link;
    const bool is_replica =
        link && (server.facts.read_only || (link->running() && server.readers.empty()));
    return is_replica && !server.logs_replicated_changes()
               ? "it does not log the changes that it replicates"
               : "";
}

Result<> check_gtid_mode(const ServerSurvey& server, const PlaceInCluster& place)
{
    const auto mode = server.variable("gtid_mode");
    if (needs_gtids(server, place) && server.takes_part_in_replication()) {
        return Error{
            Errc::refused,
            cat("the server has gtid_mode=",
                mode,
                ", and GTIDs on this host alone would stop its replication. Nothing was changed. "
                "To go on without GTIDs, add the line \"gtid_mode off\" at the top of cluster.conf "
                "on all hosts; or first switch GTIDs on for all servers, as MySQL's manual says")};
    }
    if (is_mysql(server) && !place.uses_gtid && mode != "OFF") {
        return Error{
            Errc::refused,
            cat("the server has gtid_mode=",
                mode,
                ", and cluster.conf would switch GTIDs off. Nothing was changed. Remove the line "
                "\"gtid_mode off\" on all hosts")};
    }
    return {};
}

std::vector<std::string> gtid_statements(const ServerSurvey& server, const PlaceInCluster& place)
{
    if (!needs_gtids(server, place)) {
        return {};
    }
    std::vector<std::string> statements{"SET GLOBAL enforce_gtid_consistency = ON;\n"};
    const std::vector<std::string> modes{"OFF", "OFF_PERMISSIVE", "ON_PERMISSIVE", "ON"};
    for (auto mode = std::ranges::find(modes, server.variable("gtid_mode")); mode != modes.end();
         ++mode) {
        statements.push_back(cat("SET GLOBAL gtid_mode = ", *mode, ";\n"));
    }
    return statements;
}

std::string semi_sync_statements(const ServerSurvey& server, bool with_new_names)
{
    std::string statements;
    for (const auto& side : split(with_new_names ? "source replica" : "master slave")) {
        const auto plugin = cat("rpl_semi_sync_", side);
        if (is_mysql(server) && !server.variables.contains(cat(plugin, "_enabled"))) {
            // From the next start on the option file loads it.
            statements +=
                cat("INSTALL PLUGIN ",
                    plugin,
                    " SONAME 'semisync_",
                    side,
                    ".so';\nDELETE FROM mysql.plugin WHERE name = '",
                    plugin,
                    "';\n");
        }
    }
    const auto series = model::series_of_version(server.facts.version);
    return statements.empty() || !series ? "" : model::on_this_server_only(*series, statements);
}

std::string role_statements(const ServerSurvey& before)
{
    const auto& facts = before.facts;
    auto statements = cat("SET GLOBAL read_only = ", facts.read_only ? 1 : 0, ";\n");
    if (const auto scheduler = before.variable("event_scheduler");
        scheduler == "ON" || scheduler == "OFF") {
        statements += cat("SET GLOBAL event_scheduler = ", scheduler, ";\n");
    }
    if (facts.link) {
        const bool has_new_words =
            model::version_has(facts.version, model::Capability::replica_statements);
        statements +=
            cat(facts.link->stands_still() ? "STOP " : "START ",
                has_new_words ? "REPLICA" : "SLAVE",
                ";\n");
    }
    return statements;
}

} // namespace mmm::config_tool
