// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/waiting_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/shown_value.h"

#include <algorithm>
#include <cstdint>

namespace mmm::model {

namespace {

constexpr std::string_view unknown_settings_word = "?unknown";
constexpr std::string_view unreadable_settings_word = "?unreadable";

bool adds_up(std::string_view option)
{
    return option == "plugin_load_add" || option.starts_with("replicate_") ||
           option == "binlog_do_db" || option == "binlog_ignore_db" ||
           option == "performance_schema_instrument";
}

} // namespace

ServerOptions parse_server_options(std::string_view defaults)
{
    ServerOptions options;
    // A value may have blanks, and is printed without quotes.
    const auto words = cat(" ", defaults.substr(defaults.find('\n') + 1));
    for (auto at = words.find(" --"); at != std::string::npos;) {
        const auto begin = at + 3;
        at = words.find(" --", begin);
        const auto word = trim(std::string_view(words).substr(begin, at - begin));
        const auto equals = word.find('=');
        auto name = to_lower(word.substr(0, equals));
        std::ranges::replace(name, '-', '_');
        name.erase(0, name.starts_with("loose_") ? std::string_view("loose_").size() : 0);
        if (name.empty() ||
            name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.") != std::string::npos) {
            continue;
        }
        const auto value = equals == std::string_view::npos ? "ON" : word.substr(equals + 1);
        auto& known = options[name];
        known = adds_up(name) && !known.empty() ? cat(known, ",", value) : std::string(value);
    }
    return options;
}

ServerOptions digests_of(const ServerOptions& options)
{
    ServerOptions digests;
    for (const auto& [name, value] : options) {
        // FNV-1a: the same in every version of this program.
        std::uint32_t digest = 2166136261U;
        for (const char byte : value) {
            digest = (digest ^ static_cast<unsigned char>(byte)) * 16777619U;
        }
        digests[name] = cat(digest);
    }
    return digests;
}

OptionIncludes includes_in(std::string_view option_file)
{
    OptionIncludes found;
    for (const auto& line : split(option_file, "\n")) {
        const auto text = trim(line);
        const auto word = text.substr(0, text.find_first_of(blanks));
        const auto path = trim(text.substr(word.size()));
        if (!path.empty() && (word == "!include" || word == "!includedir")) {
            (word == "!include" ? found.files : found.directories).emplace_back(path);
        }
    }
    return found;
}

WaitingSettings find_waiting_settings(const SettingsSeen& seen)
{
    WaitingSettings waiting;
    for (const auto& [name, digest] : digests_of(seen.in_files)) {
        const auto before = seen.digests_at_start.find(name);
        const auto running = seen.variables.find(name);
        const bool is_as_before = before != seen.digests_at_start.end() && before->second == digest;
        const bool is_in_force =
            running != seen.variables.end() &&
            shown_value(running->second) == shown_value(seen.in_files.at(name));
        if (!is_as_before && !is_in_force) {
            waiting.names.push_back(name);
        }
    }
    const auto variables = digests_of(seen.variables);
    const auto was_set_since = [&](const std::string& name) {
        return variables.contains(name) && seen.variable_digests_at_start.contains(name) &&
               variables.at(name) != seen.variable_digests_at_start.at(name);
    };
    for (const auto& option : seen.digests_at_start) {
        if (!seen.in_files.contains(option.first) && !was_set_since(option.first)) {
            waiting.names.push_back(option.first);
        }
    }
    std::ranges::sort(waiting.names);
    return waiting;
}

std::string to_text(const WaitingSettings& waiting)
{
    if (waiting.is_unreadable || waiting.is_unknown) {
        return std::string(
            waiting.is_unreadable ? unreadable_settings_word : unknown_settings_word);
    }
    return join(waiting.names, ",");
}

WaitingSettings parse_waiting_settings(std::string_view text)
{
    if (text.starts_with('?')) {
        const bool is_unreadable = text == unreadable_settings_word;
        return {.is_unknown = !is_unreadable, .is_unreadable = is_unreadable};
    }
    return {.names = split(text, ",")};
}

std::string describe(const WaitingSettings& waiting)
{
    if (waiting.is_unreadable) {
        return "the server program cannot read its option files (my.cnf)";
    }
    if (waiting.is_unknown) {
        return "the option files (my.cnf) changed after the server started, so a setting may need "
               "a restart";
    }
    return cat(
        waiting.names.size() == 1 ? "a setting waits" : "settings wait",
        " for a restart: ",
        join(waiting.names, ", "));
}

} // namespace mmm::model
