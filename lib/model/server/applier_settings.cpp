// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// On MySQL 5.7 the workers do not keep the commit order, so a reader can see concurrent
// transactions in another order than the primary committed them.
#include "lib/model/server/applier_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/variable_table.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// Under its old name or its new one.
const std::string* find_setting(const ServerOptions& options, const std::string& name)
{
    auto found = options.find(name);
    found = found == options.end() ? options.find(modern_name(name)) : found;
    return found == options.end() ? nullptr : &found->second;
}

bool is_as_good(const std::string& value, const ApplierSetting& wanted)
{
    const auto number = parse_number<int>(value);
    const auto least = parse_number<int>(wanted.value);
    return number && least ? *number >= *least : to_lower(value) == to_lower(wanted.value);
}

} // namespace

std::vector<ApplierSetting> applier_settings(const ServerSeries& series, bool uses_gtid)
{
    if (series.family == ServerFamily::mariadb) {
        if (!series.has(Capability::workers_for_mixed_engines)) {
            return {};
        }
        // "conservative" applies together what the writer has committed together. The default mode
        // applies transactions that change the same rows one by one, with a sync for each.
        return {{"slave_parallel_threads", "64"}, {"slave_parallel_mode", "conservative"}};
    }
    // Without GTID the workers wait a minute for a transaction that the writer's death has cut off.
    if (!uses_gtid || !series.has(Capability::crash_safe_workers)) {
        return {};
    }
    if (series.has(Capability::write_sets_by_default)) {
        return {{"replica_parallel_workers", "64"}};
    }
    std::vector<ApplierSetting> settings{
        {"slave_parallel_workers", "64"}, {"slave_parallel_type", "LOGICAL_CLOCK", true}};
    // Workers of 5.7 that keep the order of commits can deadlock with a backup's global read lock.
    if (series.has(Capability::write_sets)) {
        settings.push_back({"slave_preserve_commit_order", "ON"});
        settings.push_back({"binlog_transaction_dependency_tracking", "WRITESET", true});
    }
    return settings;
}

std::vector<ApplierSetting>
without_those_of_site(std::vector<ApplierSetting> settings, const ServerOptions& of_site)
{
    const auto is_set = [&](const std::string& name) {
        return find_setting(of_site, name) != nullptr;
    };
    // MariaDB takes both names. MySQL's other settings depend on the type.
    if (is_set("slave_parallel_threads") || is_set("slave_parallel_workers") ||
        is_set("slave_parallel_type")) {
        return {};
    }
    std::erase_if(settings, [&](const ApplierSetting& each) {
        // MySQL does not start with WRITESET if the site has turned write sets off.
        return is_set(each.name) ||
               (each.value == "WRITESET" && is_set("transaction_write_set_extraction"));
    });
    return settings;
}

ServerOptions options_of_site(std::string_view defaults, std::string_view own)
{
    std::vector<std::string> lines;
    for (const auto& line : split(own, "\n")) {
        lines.push_back(cat("--", join(split(line, " ="), "=")));
    }
    auto options = list_options(defaults);
    for (const auto& ours : list_options({}, lines)) {
        if (const auto last = std::ranges::find_last(options, ours); !last.empty()) {
            options.erase(last.begin());
        }
    }
    return by_name(options);
}

Advice advise_slow_applier(
    const ServerFacts& replica,
    const ServerOptions& variables,
    const std::vector<std::string>& tables_without_key)
{
    const auto series = series_of_version(replica.version);
    const auto wanted =
        series ? applier_settings(*series, replica.uses_gtid) : std::vector<ApplierSetting>();
    std::vector<std::string> present;
    std::vector<std::string> changes;
    for (const auto& setting : wanted) {
        if (const auto* value = find_setting(variables, setting.name);
            value != nullptr && !is_as_good(*value, setting)) {
            present.push_back(cat(setting.name, "=", *value));
            changes.push_back(cat(setting.name, "=", setting.value));
        }
    }
    const auto keyless = join(tables_without_key, ", ");
    const auto of_keys = keyless.empty() ? "" : cat("these tables have no primary key: ", keyless);
    if (!changes.empty()) {
        return {
            cat("it has ", join(present, " and "), keyless.empty() ? "" : ", and ", of_keys),
            cat("set ",
                join(changes, " and "),
                " on all hosts (mmm_config host does, unless your own option files have such "
                "settings), then mmm_control restart --all")};
    }
    if (!keyless.empty()) {
        return {of_keys, "give each table that changes often a primary key"};
    }
    if (wanted.empty()) {
        return {
            "parallel workers have faults on this server, so mmm_config host sets up none",
            replica.family == ServerFamily::mariadb
                ? "upgrade the servers; or, if all tables are InnoDB, set "
                  "slave_parallel_threads=64 "
                  "and slave_parallel_mode=conservative on all hosts"
                : "use GTID on MySQL 5.7 or later, or give it a faster disk"};
    }
    return {
        "",
        cat("look at its disk and its processors, and take readers off it",
            replica.family == ServerFamily::mariadb
                ? "; if it mostly reads pages from its disk, try slave_parallel_mode=optimistic"
                : "")};
}

} // namespace mmm::model
