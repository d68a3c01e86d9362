// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/described_settings.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/config/data_homes.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/data_directory.h"
#include "lib/model/server/secret_settings.h"
#include "lib/model/server/shown_value.h"
#include "lib/tools/setup/inherited_settings.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/running_server.h"
#include "lib/tools/setup/server_places.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"

#include <algorithm>
#include <ranges>

namespace mmm::config_tool {

namespace {

/// One line of a section <server>, beside what the running server has.
struct DescribedSetting {
    std::string option; ///< as it is written
    std::string name;   ///< without "loose_"
    model::MmmEntry entry;
    std::string variable; ///< empty if the server has none
    std::string running_value;
    bool is_new = false; ///< to the option file
    bool is_in_force = false;
    std::string value; ///< for the variable: with the option's prefix, and its earlier lines

    [[nodiscard]] bool is_secret() const
    {
        const bool is_number =
            parse_number<std::uint64_t>(running_value) && !model::has_secret_name(name);
        return !is_number && !model::is_harmless_setting(name, entry.value);
    }
};

/// The server rounds sizes, and shows a choice by its name. For a line that the option file has
/// already, its program has told what that means.
bool has_taken_effect(const DescribedSetting& setting, const HostSituation& situation)
{
    if (model::is_in_force(setting.value, setting.running_value)) {
        return true;
    }
    const auto& meant = situation.meaning_of_described;
    if (const auto found = meant.find(model::option_of_variable(setting.variable));
        found != meant.end()) {
        return !setting.is_new &&
               model::shown_value(found->second) == model::shown_value(setting.running_value);
    }
    // The program does not know the variables of MySQL's components.
    return !setting.is_new && setting.name.contains('.') &&
           parse_number<std::uint8_t>(setting.value) &&
           !parse_number<std::uint64_t>(setting.running_value) &&
           !parse_boolean(setting.running_value);
}

std::vector<DescribedSetting>
settings_described(const model::MmmConfig& config, const HostSituation& situation)
{
    const model::ServerOptions variables(
        situation.server.variables.begin(), situation.server.variables.end());
    const auto written = site_settings_in(situation.settings).described;
    const auto section = config.server(situation.name);
    std::vector<DescribedSetting> settings;
    for (const auto& [option, entry] : section.all_given()) {
        const auto name = model::list_options({}, {"--" + option}).front().name;
        const auto [variable, switched] = model::switched_variable(name, variables);
        auto values = name == "optimizer_switch" ? entry.earlier : split("");
        values.push_back(entry.value);
        auto& setting = settings.emplace_back(
            option,
            name,
            entry,
            variable,
            variable.empty() ? "" : variables.at(variable),
            !contains(written, option_line(option, entry.value)),
            false,
            switched.value_or(join(values, ",")));
        setting.is_in_force = !variable.empty() && has_taken_effect(setting, situation);
    }
    return settings;
}

/// What the cluster knows against a setting; empty if nothing.
std::string
objection_to(const DescribedSetting& setting, const HostSituation& situation, bool is_master)
{
    const bool moves_files = !config::data_homes({{setting.name, "/elsewhere"}}, "/data").empty();
    if (!setting.is_in_force && (is_fixed_by_data(setting.name) || moves_files)) {
        return "the server would not start on its existing data with a different value";
    }
    if (situation.origins.contains(setting.variable) &&
        situation.origins.at(setting.variable) == "persisted" && !setting.is_in_force) {
        return cat("SET PERSIST overrides it; first run: RESET PERSIST ", setting.variable);
    }
    const model::ServerVariables all(
        situation.server.variables.begin(), situation.server.variables.end());
    for (const auto& rule : model::variable_table()) {
        const auto names = split(rule.names);
        if (rule.treatment == model::Treatment::refused && rule.is_bad != nullptr &&
            std::ranges::contains(names, model::modern_name(setting.name), model::modern_name) &&
            rule.is_bad({setting.name, setting.entry.value, all, situation.series, is_master})) {
            return std::string(rule.reason);
        }
    }
    return {};
}

/// What this machine lacks for a setting; empty if nothing.
std::string lack_for(
    const DescribedSetting& setting,
    const std::vector<DescribedSetting>& all,
    const HostSituation& situation,
    ThisHost& host)
{
    model::ServerOptions variables(
        situation.server.variables.begin(), situation.server.variables.end());
    auto paths = setting.is_secret() && model::has_secret_name(setting.name)
                     ? split("")
                     : paths_needed_by(setting.name, setting.value);
    if (setting.name.contains("plugin_load") && variables.contains("plugin_dir")) {
        for (const auto& plugin :
             split(cat(join(setting.entry.earlier, ";"), ";", setting.value), ";")) {
            const auto library = plugin.substr(plugin.find('=') + 1);
            paths.push_back(
                cat(variables["plugin_dir"],
                    variables["plugin_dir"].ends_with('/') ? "" : "/",
                    library,
                    library.ends_with(".so") ? "" : ".so"));
        }
    }
    for (const auto& path : paths) {
        if (!host.exists(path)) {
            return formatted("{} does not exist on {}", path, situation.name);
        }
    }
    if (!contains(split(cache_sizes), setting.variable)) {
        return {};
    }
    for (const auto& each : all) {
        variables[each.variable] = model::shown_value(each.value);
    }
    const auto memory = memory_in(host.read("/proc/meminfo").value_or(""));
    return memory == 0 || size_of_caches(variables) <= memory
               ? ""
               : formatted(
                     "the caches would need {} MiB, and {} has {} MiB of memory",
                     size_of_caches(variables) >> 20U,
                     situation.name,
                     memory >> 20U);
}

/// The server's program accepts any time zone, because it does not read the zone tables. Empty if
/// the setting is fine.
std::string
unknown_time_zone(const DescribedSetting& setting, ThisHost& host, const ServerLogin& root)
{
    if (setting.variable != "time_zone") {
        return {};
    }
    const auto is_unknown = ask_values(
        host,
        root,
        formatted(
            "SELECT CONVERT_TZ('2020-01-01', '+00:00', {}) IS NULL",
            model::sql_string(setting.value)));
    return contains(is_unknown.value_or({}), "1")
               ? "the server does not know this time zone; check the spelling, load the time zone "
                 "tables (mysql_tzinfo_to_sql), or use an offset such as +00:00"
               : "";
}

/// Has the server's program read the settings, from its standard input because every user can see a
/// command line. It runs as nobody, since even for its help it creates a keyring that is missing.
/// The unassigned group keeps nobody's other processes from inspecting it.
Result<std::string> run_with_options(
    ThisHost& host, const std::string& program, const std::string& lines, std::string_view task)
{
    auto argv = split("/usr/bin/setpriv --reuid=65534 --regid=65533 --clear-groups");
    argv.insert(argv.end(), {program, "--defaults-file=/dev/stdin"});
    argv.append_range(split(task));
    return host.run(argv, cat("[mysqld]\n", lines));
}

Result<> try_with_program(
    ThisHost& host,
    const std::string& program,
    const model::ServerSeries& series,
    const std::vector<DescribedSetting>& settings)
{
    std::string lines;
    for (const auto& each : settings) {
        // With "loose_" in front the program would ignore a wrong value too.
        const auto option = each.variable.empty() ? each.option : each.name;
        lines += cat(option_line(option, each.entry.value), "\n");
    }
    RETURN_IF_ERROR(run_with_options(
        host,
        program,
        lines,
        series.has(model::Capability::data_dictionary)
            ? "--persisted-globals-load=OFF --validate-config"
            : "--help --verbose"));
    return {};
}

} // namespace

std::vector<std::string> described_lines(const model::MmmConfig& config, const std::string& host)
{
    const auto section = config.server(host);
    std::vector<std::string> lines;
    for (const auto& [name, entry] : section.all_given()) {
        for (const auto& value : entry.earlier) {
            lines.push_back(option_line(name, value));
        }
        lines.push_back(option_line(name, entry.value));
    }
    return lines;
}

model::ServerOptions ask_meaning_of_options(
    const model::OptionList& options, const model::MmmValues& described, ThisHost& host)
{
    // The program must touch none of the running server's files.
    const auto names_file = [](const model::ServerOption& option) {
        return option.value.value_or("").starts_with('/');
    };
    std::string lines;
    for (const auto& option : options) {
        const auto name = cat("loose_", option.name);
        lines += names_file(option) || option.name == "user"
                     ? ""
                     : cat(option.value ? option_line(name, *option.value) : name, "\n");
    }
    const auto help = run_with_options(
        host, program_of(described), lines, "--loose-persisted-globals-load=OFF --help --verbose");
    auto values = model::values_in_help(help.value_or(""));
    for (const auto& option : options | std::views::filter(names_file)) {
        values.erase(model::option_of_variable(option.name));
    }
    return values;
}

model::ServerOptions
ask_meaning_of_described(const model::MmmConfig& config, const std::string& name, ThisHost& host)
{
    const auto section = config.server(name);
    std::vector<std::string> arguments;
    for (const auto& [option, entry] : section.all_given()) {
        arguments.push_back(cat("--", option, "=", entry.value));
    }
    return arguments.empty() ? model::ServerOptions()
                             : ask_meaning_of_options(
                                   model::list_options({}, arguments), *config.host(name), host);
}

std::vector<std::string> options_set_apart(const model::MmmConfig& config)
{
    std::vector<std::string> names;
    for (const auto& section : config.servers) {
        for (const auto& [option, entry] : section.all_given()) {
            const auto name = model::list_options({}, {"--" + option}).front().name;
            if (section.name() != "default" && !contains(names, model::option_of_variable(name))) {
                names.push_back(model::option_of_variable(name));
            }
        }
    }
    return names;
}

Result<> try_described_settings(
    const model::MmmConfig& config,
    const HostSituation& situation,
    ThisHost& host,
    const ServerLogin& root)
{
    const auto settings = settings_described(config, situation);
    const auto refusal = [&](const DescribedSetting& setting, std::string_view why) {
        return Error{
            Errc::refused,
            formatted(
                "cannot set {} = {}{}: {}. Nothing was changed",
                setting.option,
                setting.is_secret() ? "(secret)" : model::shown(setting.entry.value),
                setting.entry.place.to_text(),
                why)};
    };
    const bool is_master = config.host(situation.name)->text("mode") == "master";
    std::vector<std::string> refusals;
    for (const auto& each : settings | std::views::filter(&DescribedSetting::is_new)) {
        auto why = objection_to(each, situation, is_master);
        why = why.empty() ? lack_for(each, settings, situation, host) : why;
        why = why.empty() ? unknown_time_zone(each, host, root) : why;
        if (!why.empty()) {
            refusals.push_back(refusal(each, why).message);
        }
    }
    if (!refusals.empty()) {
        return Error{Errc::refused, join(refusals, "\n")};
    }
    const auto program = program_of(*config.host(situation.name));
    if (std::ranges::none_of(settings, &DescribedSetting::is_new) ||
        try_with_program(host, program, situation.series, settings)) {
        return {};
    }
    // The first setting with which it fails is the cause, alone or beside an earlier one.
    std::vector<DescribedSetting> tried;
    RETURN_IF_ERROR(try_with_program(host, program, situation.series, tried));
    for (const auto& each : settings) {
        tried.push_back(each);
        if (try_with_program(host, program, situation.series, tried)) {
            continue;
        }
        tried.back().entry.value = each.running_value;
        if (each.variable.empty() || try_with_program(host, program, situation.series, tried)) {
            return refusal(
                each,
                each.variable.empty()
                    ? formatted(
                          "{} does not know this option, or rejects the value",
                          situation.series.to_text())
                    : formatted("{} rejects this value", situation.series.to_text()));
        }
        // Without option files the program knows no plugin's variables. SET GLOBAL will tell.
        tried.pop_back();
    }
    return {};
}

std::vector<SetVariable>
variables_to_set(const model::MmmConfig& config, const HostSituation& situation)
{
    std::vector<SetVariable> steps;
    for (const auto& each : settings_described(config, situation)) {
        const auto origin = situation.origins.find(each.variable);
        const bool was_set = origin != situation.origins.end() && origin->second == "statement";
        if (each.variable.empty() || each.is_in_force || !(each.is_new || was_set)) {
            continue;
        }
        const auto number = model::shown_value(each.value);
        const bool is_number = !number.empty() && !parse_boolean(each.value) &&
                               number.find_first_not_of("0123456789.") == std::string::npos;
        const bool is_digit = each.value == "0" || each.value == "1";
        steps.push_back(
            {each.variable,
             is_number || is_digit ? number : model::sql_string(each.value),
             each.is_secret(),
             each.running_value,
             each.value,
             contains(situation.static_variables, each.variable)});
    }
    return steps;
}

std::vector<std::string> ask_static_variables(
    const model::MmmConfig& config,
    const HostSituation& situation,
    ThisHost& host,
    const ServerLogin& root)
{
    constexpr unsigned read_only_variable = 1238;
    std::vector<std::string> names;
    for (const auto& step : variables_to_set(config, situation)) {
        // MySQL has no list of its static variables. A server checks all assignments before it
        // makes one, and the second is always invalid, so this statement only yields an error.
        const auto answer = ask_rows(
            host, root, formatted("SET GLOBAL {} = 1e0, GLOBAL max_connections = ''", step.name));
        if (!answer && answer.error().number == read_only_variable) {
            names.push_back(step.name);
        }
    }
    return names;
}

std::string
settings_without_variable(const model::MmmConfig& config, const HostSituation& situation)
{
    std::string text;
    for (const auto& each : settings_described(config, situation)) {
        if (each.is_new && each.variable.empty()) {
            auto values = each.entry.earlier;
            values.push_back(each.entry.value);
            const bool is_shown = !each.is_secret() || each.name.contains("plugin_load");
            text += formatted(
                "  {} = {} (needs a restart)\n",
                each.name,
                is_shown ? model::shown(join(values, ", ")) : "(secret)");
        }
    }
    return text;
}

std::optional<WriteSettings>
settings_for_stopped_server(const model::MmmConfig& config, const std::string& name, ThisHost& host)
{
    const auto installation = find_installation(host);
    const auto path = installation ? find_settings_path(host, *installation) : installation.error();
    const auto text = path ? read_settings(host, *path) : "";
    auto site = site_settings_in(text);
    const auto* described = config.host(name);
    if (text.empty() || described == nullptr || site.described == described_lines(config, name)) {
        return std::nullopt;
    }
    site.described = described_lines(config, name);
    return WriteSettings{
        *path,
        with_site_settings(text, site),
        false,
        described->given("mysql_user") ? described->text("mysql_user") : "mysql"};
}

std::vector<std::string>
warnings_of_described(const model::MmmConfig& config, const HostSituation& situation)
{
    const auto options = model::list_options(situation.defaults);
    std::vector<std::string> lines;
    for (const auto& each : settings_described(config, situation)) {
        const auto last = model::last_value(options, each.name);
        if (!each.is_new && last && *last != each.entry.value) {
            lines.push_back(
                cat("warning: ",
                    situation.name,
                    ": a later option file overrides ",
                    each.name,
                    " of cluster.conf; remove it there"));
        }
    }
    return lines;
}

} // namespace mmm::config_tool
