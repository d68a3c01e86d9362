// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/described_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/config/data_homes.h"
#include "lib/model/server/account_statements.h"
#include "lib/model/server/data_directory.h"
#include "lib/model/server/secret_settings.h"
#include "lib/model/server/shown_value.h"
#include "lib/tools/setup/server_places.h"
#include "lib/tools/setup/site_settings.h"

#include <algorithm>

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

    [[nodiscard]] bool is_secret() const { return !model::is_harmless_setting(name, entry.value); }
};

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
        const auto variable = model::variable_of_option(name, variables);
        settings.push_back(
            {option,
             name,
             entry,
             variable,
             variable.empty() ? "" : variables.at(variable),
             !contains(written, option_line(option, entry.value)),
             !variable.empty() && model::is_in_force(entry.value, variables.at(variable))});
    }
    return settings;
}

/// What the cluster knows against a setting; empty if nothing.
std::string objection_to(const DescribedSetting& setting, const HostSituation& situation)
{
    const bool moves_files = !config::data_homes({{setting.name, "/elsewhere"}}, "/data").empty();
    if (!setting.is_in_force && (is_fixed_by_data(setting.name) || moves_files)) {
        return "a server with this data would not start with another value";
    }
    if (situation.origins.contains(setting.variable) &&
        situation.origins.at(setting.variable) == "persisted" && !setting.is_in_force) {
        return cat("SET PERSIST overrides it; first: RESET PERSIST ", setting.variable);
    }
    const model::ServerVariables all(
        situation.server.variables.begin(), situation.server.variables.end());
    for (const auto& rule : model::variable_table()) {
        const auto names = split(rule.names);
        if (rule.treatment == model::Treatment::refused && rule.is_bad != nullptr &&
            std::ranges::contains(names, model::modern_name(setting.name), model::modern_name) &&
            rule.is_bad({setting.name, setting.entry.value, all, situation.series, true})) {
            return std::string(rule.reason);
        }
    }
    return {};
}

/// Has the server's program read the settings, from its standard input because every user can see a
/// command line. It runs as nobody, since even for its help it creates a keyring that is missing.
/// The unassigned group keeps nobody's other processes from inspecting it.
Result<> try_with_program(
    ThisHost& host,
    const std::string& program,
    const model::ServerSeries& series,
    const std::vector<DescribedSetting>& settings)
{
    std::string options = "[mysqld]\n";
    for (const auto& each : settings) {
        // With "loose_" in front the program would ignore a wrong value too.
        const auto option = each.variable.empty() ? each.option : each.name;
        options += cat(option_line(option, each.entry.value), "\n");
    }
    auto argv = split("/usr/bin/setpriv --reuid=65534 --regid=65533 --clear-groups");
    argv.insert(argv.end(), {program, "--defaults-file=/dev/stdin"});
    argv.append_range(split(
        series.has(model::Capability::data_dictionary)
            ? "--persisted-globals-load=OFF --validate-config"
            : "--help --verbose"));
    RETURN_IF_ERROR(host.run(argv, options));
    return {};
}

} // namespace

std::vector<std::string> described_lines(const model::MmmConfig& config, const std::string& host)
{
    const auto section = config.server(host);
    std::vector<std::string> lines;
    for (const auto& [name, entry] : section.all_given()) {
        lines.push_back(option_line(name, entry.value));
    }
    return lines;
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
    const model::MmmConfig& config, const HostSituation& situation, ThisHost& host)
{
    const auto settings = settings_described(config, situation);
    const auto refusal = [&](const DescribedSetting& setting, std::string_view why) {
        return Error{
            Errc::refused,
            cat("the server cannot have ",
                setting.option,
                " = ",
                setting.is_secret() ? "(secret)" : model::shown(setting.entry.value),
                setting.entry.place.to_text(),
                ": ",
                why,
                ". Nothing was changed")};
    };
    for (const auto& each : settings) {
        if (const auto why = each.is_new ? objection_to(each, situation) : ""; !why.empty()) {
            return refusal(each, why);
        }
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
                cat(situation.series.to_text(),
                    each.variable.empty() ? " has no such option, or none with that value"
                                          : " does not take that value"));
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
        const auto number = model::shown_value(each.entry.value);
        const bool is_number = !number.empty() && !parse_boolean(each.entry.value) &&
                               number.find_first_not_of("0123456789.") == std::string::npos;
        const bool is_digit = each.entry.value == "0" || each.entry.value == "1";
        steps.push_back(
            {each.variable,
             is_number || is_digit ? number : model::sql_string(each.entry.value),
             each.is_secret()});
    }
    return steps;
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
