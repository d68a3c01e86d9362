// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/restart_changes.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/model/server/secret_settings.h"
#include "lib/model/server/shown_value.h"
#include "lib/model/server/variable_table.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

/// The beginnings of the variables that the cluster sets as it needs them.
constexpr std::string_view variables_of_cluster =
    "read_only super_read_only offline_mode event_scheduler rpl_semi_sync_ gtid_ server_id "
    "enforce_gtid_consistency init_file datadir socket pid_file skip_slave_start "
    "skip_replica_start ignore_db_dirs slave_connections_needed_for_purge binlog_commit_wait_ "
    "binlog_group_commit_ innodb_buffer_pool_dump_ innodb_buffer_pool_load_ "
    "innodb_max_dirty_pages_pct innodb_io_capacity innodb_old_blocks_pct init_slave init_replica "
    "max_connect_errors";

bool is_set_by_cluster(const std::string& variable)
{
    return std::ranges::any_of(split(variables_of_cluster), [&](const std::string& beginning) {
        return variable.starts_with(beginning);
    });
}

/// One name for a variable that has several, or whose option has another.
std::string main_name(const std::string& name)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 3> others{
        {{"tx_isolation", "transaction_isolation"},
         {"tx_read_only", "transaction_read_only"},
         {"default_time_zone", "time_zone"}}};
    for (const auto& [other, main] : others) {
        if (name == other) {
            return std::string(main);
        }
    }
    return modern_name(name);
}

/// "skip-symbolic-links" means symbolic_links=OFF, but skip_name_resolve is a variable.
ServerOptions by_main_names(const ServerOptions& options, const ServerOptions& variables)
{
    ServerOptions found;
    for (const auto& [name, value] : options) {
        const bool negates = !variables.contains(name) &&
                             (name.starts_with("skip_") || name.starts_with("disable_"));
        found[main_name(negates ? name.substr(name.find('_') + 1) : name)] =
            negates ? "OFF" : value;
    }
    return found;
}

std::string value_for_display(const std::string& name, std::string_view value)
{
    return is_harmless_setting(name, value) ? cat("\"", printable(value), "\"") : "(secret)";
}

std::string_view origin_of(const RunningSettings& running, const std::string& name)
{
    const auto found = running.origins.find(name);
    return found == running.origins.end() ? std::string_view() : found->second;
}

bool is_worth_a_line(const RunningSettings& running, const std::string& name)
{
    const bool is_second_name =
        main_name(name) != name && running.variables.contains(main_name(name));
    // At each start the server lowers these to what its limit of open files allows.
    const bool is_lowered = (name == "open_files_limit" || name.starts_with("table_open_cache")) &&
                            origin_of(running, name) != "statement";
    return !is_second_name && !is_lowered && !is_set_by_cluster(name) &&
           origin_of(running, name) != "persisted";
}

/// MariaDB and MySQL 8 show the character set "utf8" by its full name.
std::string with_short_charset(std::string value)
{
    constexpr std::string_view full = "utf8mb3";
    return value.starts_with(full) ? value.replace(0, full.size(), "utf8") : value;
}

} // namespace

std::vector<std::string> options_named_in(std::string_view option_file)
{
    constexpr std::string_view loose = "loose_";
    std::vector<std::string> names;
    for (const auto& line : split(option_file, "\n")) {
        const auto name = line.substr(0, line.find_first_of(" ="));
        names.push_back(
            option_of_variable(name.substr(name.starts_with(loose) ? loose.size() : 0)));
    }
    return names;
}

ServerOptions values_in_help(std::string_view help)
{
    ServerOptions values;
    const auto table = help.substr(std::min(help.find("\n--------"), help.size()));
    for (const auto& line : split(table.substr(0, table.find("\n\n")), "\n")) {
        auto name = line.substr(0, line.find(' '));
        const auto value = trim(std::string_view(line).substr(name.size()));
        std::ranges::replace(name, '-', '_');
        values[option_of_variable(name)] = value == "(No default value)" ? "" : value;
    }
    if (const auto zone = values.find("default_time_zone");
        zone != values.end() && zone->second.empty()) {
        zone->second = "SYSTEM";
    }
    return values;
}

/// A server completes what an option says: a path, a name without a value, or some of its switches.
bool is_in_force(std::string_view option, std::string_view variable)
{
    const auto wanted = with_short_charset(shown_value(option));
    const auto now = with_short_charset(shown_value(variable));
    if (wanted == now || (option == "ON" && !now.empty() && now != "0")) {
        return true;
    }
    if (now.contains('/')) {
        auto path =
            trim(std::string_view(wanted).substr(wanted.starts_with("/var/run/") ? 4 : 0), "./");
        if (now.ends_with(".index")) { // MySQL shows "bin.log.index" as "bin.index"
            path = path.substr(0, path.find('.', path.rfind('/') + 1));
        }
        return !path.empty() && now.contains(path);
    }
    const auto asked = split(wanted, ", ");
    const auto parts = split(now, ", ");
    const bool is_partial =
        now.contains('=') || contains(asked, "traditional") || contains(asked, "ansi");
    return (is_partial || asked.size() == parts.size()) &&
           std::ranges::all_of(asked, [&](const auto& part) { return contains(parts, part); });
}

std::vector<std::string> defaults_command(const ServerSeries& series, const std::string& program)
{
    if (series.family == ServerFamily::mariadb || origins_statement(series).empty()) {
        return {};
    }
    return command_without_files(program, {"--verbose", "--help"});
}

std::vector<std::string>
command_without_files(const std::string& program, const std::vector<std::string>& options)
{
    // As nobody: even for its help the program opens the keyring, and creates one that is missing.
    auto argv = split("/usr/bin/setpriv --reuid=65534 --regid=65534 --clear-groups");
    argv.insert(argv.end(), {program, "--no-defaults"});
    argv.append_range(options);
    return argv;
}

RunningSettings without_defaults(RunningSettings running, std::string_view help)
{
    const auto defaults = values_in_help(help);
    std::erase_if(running.origins, [&](const auto& origin) {
        const auto& name = origin.first;
        if (defaults.empty() || origin.second == "persisted" || !running.variables.contains(name)) {
            return false;
        }
        // The options of components are missing, too; their names have a dot.
        const auto compiled = defaults.find(option_of_variable(name));
        return compiled == defaults.end()
                   ? origin.second == "statement" && !name.contains('.')
                   : shown_value(compiled->second) == shown_value(running.variables.at(name));
    });
    return running;
}

std::string origins_statement(const ServerSeries& series)
{
    if (series.family == ServerFamily::mariadb) {
        return "SELECT LOWER(VARIABLE_NAME) AS name, IF(GLOBAL_VALUE_ORIGIN = 'SQL', 'statement', "
               "'file') AS origin FROM information_schema.SYSTEM_VARIABLES WHERE "
               "GLOBAL_VALUE_ORIGIN IN ('CONFIG', 'SQL') AND NOT GLOBAL_VALUE <=> DEFAULT_VALUE";
    }
    if (!series.has(Capability::data_dictionary)) {
        return {};
    }
    return "SELECT VARIABLE_NAME AS name, CASE WHEN p.VARIABLE_VALUE IS NOT NULL AND "
           "(VARIABLE_SOURCE <> 'DYNAMIC' OR p.VARIABLE_VALUE = g.VARIABLE_VALUE) THEN 'persisted' "
           "WHEN VARIABLE_SOURCE = 'DYNAMIC' THEN 'statement' ELSE 'file' END AS origin FROM "
           "performance_schema.variables_info JOIN performance_schema.global_variables g USING "
           "(VARIABLE_NAME) LEFT JOIN performance_schema.persisted_variables p USING "
           "(VARIABLE_NAME) WHERE VARIABLE_SOURCE NOT IN ('COMPILED', 'COMMAND_LINE')";
}

std::vector<std::string> changes_at_next_start(
    const RunningSettings& running,
    const ServerOptions& in_files,
    std::string_view own_file,
    const ServerOptions& after_start)
{
    const auto options = by_main_names(in_files, running.variables);
    const auto own = options_named_in(own_file);
    std::vector<std::string> lines;
    for (const auto& [name, value] : running.variables) {
        const auto option = options.find(main_name(name));
        const bool differs = option == options.end() ? !origin_of(running, name).empty()
                                                     : !is_in_force(option->second, value);
        // The server shows by its name a choice that the files give by its number.
        const bool is_by_number =
            option != options.end() && parse_number<std::uint8_t>(option->second) &&
            !parse_boolean(value) && value.find_first_of("0123456789") == std::string::npos &&
            origin_of(running, name) != "statement";
        const auto coming = after_start.find(option_of_variable(name));
        const bool stays =
            coming != after_start.end() && shown_value(coming->second) == shown_value(value);
        if (differs && !stays && !is_by_number && is_worth_a_line(running, name) &&
            !contains(own, option_of_variable(name))) {
            lines.push_back(cat(
                name,
                " is ",
                value_for_display(name, value),
                option == options.end()
                    ? ", and no option file sets it"
                    : cat(", and the option files say ", value_for_display(name, option->second))));
        }
    }
    return lines;
}

std::vector<std::string>
digests_in_force(const ServerOptions& variables, const ServerOptions& in_files)
{
    const auto options = by_main_names(in_files, variables);
    std::vector<std::string> digests;
    for (const auto& [name, value] : variables) {
        const auto option = options.find(main_name(name));
        if (option != options.end() && is_in_force(option->second, value) &&
            (!has_secret_name(name) || is_harmless_setting(name, value)) &&
            !is_set_by_cluster(name)) {
            digests.push_back(digest_of(cat(name, "=", value)));
        }
    }
    return digests;
}

std::vector<std::string>
set_at_run_time(const RunningSettings& running, const std::vector<std::string>& in_force)
{
    std::vector<std::string> lines;
    for (const auto& [name, value] : running.variables) {
        if (origin_of(running, name) == "statement" && is_worth_a_line(running, name) &&
            !contains(in_force, digest_of(cat(name, "=", value)))) {
            lines.push_back(cat(name, " = ", value_for_display(name, value)));
        }
    }
    return lines;
}

std::string variable_of_option(const std::string& option, const ServerOptions& variables)
{
    const auto found = std::ranges::find_if(variables, [&](const auto& variable) {
        return main_name(variable.first) == main_name(option);
    });
    return found == variables.end() ? "" : found->first;
}

SwitchedVariable switched_variable(const std::string& option, const ServerOptions& variables)
{
    const auto prefix = option.substr(0, option.find('_') + 1);
    auto name = variable_of_option(option, variables);
    if (!name.empty() || !contains(split("skip_ disable_ enable_"), prefix)) {
        return {std::move(name)};
    }
    return {
        variable_of_option(option.substr(prefix.size()), variables),
        prefix == "enable_" ? "ON" : "OFF"};
}

std::string option_of_variable(const std::string& variable)
{
    return main_name(variable) == "time_zone" ? "default_time_zone" : main_name(variable);
}

} // namespace mmm::model
