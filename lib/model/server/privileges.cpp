// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/privileges.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::optional<Capability> always;
constexpr std::optional<Capability> for_ever;
constexpr std::string_view everything = "*.*";

struct Need {
    ServerFamily family;
    std::string_view name;
    std::string_view why;
    std::optional<Capability> since = always;
    std::optional<Capability> before = for_ever;
    std::string_view object = everything;
};

constexpr auto mariadb = ServerFamily::mariadb;
constexpr auto mysql = ServerFamily::mysql;

constexpr std::string_view for_copies = "BACKUP_ADMIN";
constexpr std::string_view for_xa = "XA transactions after a crash; the cluster runs without it";

/// 8.0 split SUPER up; so did MariaDB 10.5, and 11.0 took out of SUPER what has a name of its own.
constexpr std::array<Need, 28> agent_needs{{
    {mariadb, "BINLOG MONITOR", "position and content of the binary log"},
    {mariadb, "SLAVE MONITOR", "state of replication, content of the relay log"},
    {mariadb, "PROCESS", "sessions and open transactions of clients"},
    {mariadb, "RELOAD", "forgetting a source (RESET SLAVE ALL), FLUSH LOCAL"},
    {mariadb, "EVENT", "scheduled events run on the writer only"},
    {mariadb, "REPLICATION SLAVE ADMIN", "starting and stopping replication, changing its source"},
    {mariadb, "REPLICATION MASTER ADMIN", "making commits wait for a replica (semi-sync)"},
    {mariadb, "READ_ONLY ADMIN", "making the server writable or read-only (read_only)"},
    {mariadb,
     "CONNECTION ADMIN",
     "ending clients' sessions, logging in when max_connections is reached"},
    {mariadb, "BINLOG ADMIN", "changes to events stay out of the binary log (sql_log_bin)"},
    {mariadb, "SET USER", "an event keeps its definer", Capability::narrow_super},
    {mariadb, "BINLOG REPLAY", for_xa, Capability::narrow_super},
    {mariadb, "SUPER", "switching the event scheduler; no lesser privilege does"},

    {mysql, "REPLICATION CLIENT", "state of replication, position of the binary log"},
    {mysql, "REPLICATION SLAVE", "content of the binary and the relay log"},
    {mysql, "PROCESS", "sessions and open transactions of clients"},
    {mysql, "RELOAD", "forgetting a source (RESET REPLICA ALL), FLUSH LOCAL"},
    {mysql, "EVENT", "scheduled events run on the writer only"},
    {mysql,
     "SUPER",
     "read_only, replication, ending sessions, semi-sync, the event scheduler: all in one before "
     "8.0",
     always,
     Capability::dynamic_privileges},
    {mysql,
     "REPLICATION_SLAVE_ADMIN",
     "starting and stopping replication, changing its source",
     Capability::dynamic_privileges},
    {mysql,
     "SYSTEM_VARIABLES_ADMIN",
     "making the server writable or read-only (super_read_only), semi-sync, the event scheduler, "
     "sql_log_bin",
     Capability::dynamic_privileges},
    {mysql,
     "CONNECTION_ADMIN",
     "ending clients' sessions, logging in when max_connections is reached",
     Capability::dynamic_privileges},
    {mysql,
     "SYSTEM_USER",
     "ending administrators' sessions, changing their events",
     Capability::dynamic_privileges},
    {mysql,
     "SET_USER_ID",
     "an event keeps its definer",
     Capability::dynamic_privileges,
     Capability::any_definer_privilege},
    {mysql, "SET_ANY_DEFINER", "an event keeps its definer", Capability::any_definer_privilege},
    {mysql,
     "ALLOW_NONEXISTENT_DEFINER",
     "an event keeps a definer that was dropped",
     Capability::any_definer_privilege},
    {mysql, "XA_RECOVER_ADMIN", for_xa, Capability::dynamic_privileges},
    {mysql,
     for_copies,
     "copying the host's data (mmm_clone, mmm_backup)",
     Capability::dynamic_privileges},
}};

constexpr Need filter_need{
    mysql,
    "SELECT",
    "replication filters, for the preflight",
    Capability::filter_table,
    for_ever,
    "performance_schema.replication_applier_global_filters"};

constexpr std::string_view for_expiry = "when the passwords of the cluster's accounts expire";
constexpr std::array<Need, 2> expiry_needs{{
    {mariadb, "SELECT", for_expiry, always, for_ever, "mysql.global_priv"},
    {mysql, "SELECT", for_expiry, Capability::password_expiry, for_ever, "mysql.user"},
}};

constexpr std::string_view for_comparison =
    "comparing data (mmm_control compare); the cluster runs without it";
constexpr std::array<std::string_view, 4> comparison_needs{
    "SELECT", "SHOW VIEW", "TRIGGER", "LOCK TABLES"};

constexpr std::string_view for_memory_tables =
    "refilling MEMORY tables after a restart; the cluster runs without it";

/// Commits that wait for a replica keep their clients' connections. When these are all, the replica
/// that would end the waiting must still get in.
constexpr std::array<Need, 4> replication_needs{{
    {mariadb, "REPLICATION SLAVE", "fetching the source's binary log"},
    {mariadb, "CONNECTION ADMIN", "logging in when max_connections is reached"},
    {mysql, "REPLICATION SLAVE", "fetching the source's binary log"},
    {mysql,
     "CONNECTION_ADMIN",
     "logging in when max_connections is reached",
     Capability::dynamic_privileges},
}};

constexpr std::array<Need, 2> monitor_needs{{
    {mariadb, "SLAVE MONITOR", "state of replication"},
    {mysql, "REPLICATION CLIENT", "state of replication, position of the binary log"},
}};

/// Names under which SHOW GRANTS may print the same privilege.
constexpr std::array<std::pair<std::string_view, std::string_view>, 3> aliases{{
    {"SLAVE MONITOR", "REPLICA MONITOR"},
    {"REPLICATION SLAVE ADMIN", "REPLICATION REPLICA ADMIN"},
    {"REPLICATION SLAVE", "REPLICATION REPLICA"},
}};

bool applies(const Need& need, const ServerSeries& series)
{
    return need.family == series.family && (!need.since || series.has(*need.since)) &&
           (!need.before || !series.has(*need.before));
}

Privilege privilege_of(const Need& need)
{
    return {need.name, need.object, need.why};
}

template<typename Needs>
std::vector<Privilege> those_of(const Needs& needs, const ServerSeries& series)
{
    std::vector<Privilege> privileges;
    for (const auto& need : needs) {
        if (applies(need, series)) {
            privileges.push_back(privilege_of(need));
        }
    }
    return privileges;
}

bool is_granted(const Privilege& privilege, const std::vector<std::string>& granted)
{
    const auto has = [&](std::string_view name) { return std::ranges::contains(granted, name); };
    const auto alias = std::ranges::find(
        aliases, privilege.name, &std::pair<std::string_view, std::string_view>::first);
    const auto schema = privilege.object.substr(0, privilege.object.find('.'));
    return has("ALL PRIVILEGES") || has(privilege.name) || has(privilege.to_text()) ||
           has(cat(privilege.name, " ON ", schema, ".*")) ||
           (alias != aliases.end() && has(alias->second));
}

} // namespace

const std::vector<ServerSeries>& named_series()
{
    static const std::vector<ServerSeries> all{
        {mysql, 5, 6},
        {mysql, 5, 7},
        {mysql, 8, 0},
        {mysql, 8, 4},
        {mysql, 9, 7},
        {mariadb, 10, 5},
        {mariadb, 10, 11},
        {mariadb, 11, 8},
        {mariadb, 12, 0}};
    return all;
}

std::string_view supported_series()
{
    return "mysql-5.6, mysql-5.7, mysql-8.0 and later, or mariadb-10.5 and later";
}

std::optional<ServerSeries> parse_series(std::string_view name)
{
    const auto lower = to_lower(trim(name));
    const auto dash = std::min(lower.find('-'), lower.size());
    const auto family = lower.substr(0, dash);
    const auto numbers = lower.substr(std::min(dash + 1, lower.size()));
    auto series = series_of_version(numbers);
    if (!series || numbers.find_first_not_of("0123456789.") != std::string::npos) {
        return std::nullopt;
    }
    series->family = family == "mariadb" ? mariadb : mysql;
    // MySQL has no versions between 5.7 and 8.0.
    const bool exists = family == "mariadb" ||
                        (family == "mysql" && (series->has(Capability::data_dictionary) ||
                                               std::ranges::contains(named_series(), *series)));
    return exists && series->has(Capability::supported) ? series : std::nullopt;
}

std::string Privilege::to_text() const
{
    return object == everything ? std::string(name) : cat(name, " ON ", object);
}

std::vector<Privilege> agent_privileges(const ServerSeries& series)
{
    auto privileges = those_of(agent_needs, series);
    for (const auto name : comparison_needs) {
        privileges.push_back({name, everything, for_comparison});
    }
    privileges.append_range(refill_privileges());
    if (applies(filter_need, series)) {
        privileges.push_back(privilege_of(filter_need));
    }
    for (const auto& privilege : those_of(expiry_needs, series)) {
        privileges.push_back(privilege);
    }
    return privileges;
}

std::vector<Privilege> replication_privileges(const ServerSeries& series)
{
    return those_of(replication_needs, series);
}

std::vector<Privilege> monitor_privileges(const ServerSeries& series)
{
    return those_of(monitor_needs, series);
}

std::vector<std::string> privileges_in_grant(std::string_view line)
{
    constexpr std::string_view grant_word = "GRANT ";
    const auto on = line.find(" ON ");
    const auto to = line.find(" TO ", on);
    if (!line.starts_with(grant_word) || to == std::string_view::npos || on < grant_word.size()) {
        return {};
    }
    std::string scope(line.substr(on, to - on));
    std::erase(scope, '`');
    std::vector<std::string> privileges;
    for (const auto& name : split(line.substr(grant_word.size(), on - grant_word.size()), ",")) {
        privileges.push_back(cat(trim(name), scope == " ON *.*" ? "" : scope));
    }
    return privileges;
}

std::vector<Privilege>
not_granted(std::vector<Privilege> wanted, const std::vector<std::string>& granted)
{
    std::erase_if(
        wanted, [&](const Privilege& privilege) { return is_granted(privilege, granted); });
    return wanted;
}

std::vector<Privilege> comparison_privileges()
{
    std::vector<Privilege> privileges{{"EVENT", everything, for_comparison}};
    for (const auto name : comparison_needs) {
        privileges.push_back({name, everything, for_comparison});
    }
    return privileges;
}

std::vector<Privilege> refill_privileges()
{
    return {{"INSERT", everything, for_memory_tables}, {"DROP", everything, for_memory_tables}};
}

bool is_for_copies(const Privilege& privilege)
{
    return privilege.name == for_copies;
}

std::vector<Privilege>
missing_privileges(const ServerSeries& series, const std::vector<std::string>& granted)
{
    auto privileges = not_granted(agent_privileges(series), granted);
    std::erase_if(privileges, [](const Privilege& privilege) {
        return is_for_copies(privilege) || privilege.why == for_expiry ||
               privilege.why == for_comparison || privilege.why == for_xa ||
               privilege.why == for_memory_tables;
    });
    return privileges;
}

} // namespace mmm::model
