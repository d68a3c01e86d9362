// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/server_options.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// `word` is without its dashes. False if it is no option.
bool add_option(std::string_view word, OptionList& options)
{
    const auto equals = word.find('=');
    const auto spelling = word.substr(0, equals);
    auto name = to_lower(spelling);
    std::ranges::replace(name, '-', '_');
    name.erase(0, name.starts_with("loose_") ? std::string_view("loose_").size() : 0);
    if (name.empty() ||
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.") != std::string::npos) {
        return false;
    }
    options.push_back({name, std::nullopt, std::string(spelling)});
    if (equals != std::string_view::npos) {
        options.back().value = word.substr(equals + 1);
    }
    return true;
}

} // namespace

OptionList list_options(std::string_view printed, const std::vector<std::string>& further)
{
    constexpr std::string_view separator = " --";
    const auto heading = printed.starts_with("--") ? 0 : printed.find('\n') + 1;
    const auto words = cat(" ", trim(printed.substr(heading)));
    OptionList options;
    // A value is printed without quotes. It may have blanks, and a comment if it is SQL.
    for (auto at = words.find(separator); at != std::string::npos;) {
        const auto begin = at + separator.size();
        at = words.find(separator, begin);
        const auto word = std::string_view(words).substr(begin, at - begin);
        if (!add_option(word, options) && !options.empty() && options.back().value) {
            *options.back().value += cat(separator, word);
        }
    }
    for (const std::string_view argument : further) {
        if (argument.starts_with("--")) {
            add_option(argument.substr(2), options);
        }
    }
    return options;
}

std::optional<std::string> last_value(const OptionList& options, std::string_view name)
{
    std::optional<std::string> found;
    for (const auto& option : options) {
        if (option.name == name) {
            found = option.value.value_or("");
        } else if (option.name == cat("skip_", name) || option.name == cat("disable_", name)) {
            found.reset();
        }
    }
    return found;
}

bool adds_up(std::string_view option)
{
    return option == "plugin_load_add" || option.starts_with("replicate_") ||
           option == "binlog_do_db" || option == "binlog_ignore_db" || option == "ignore_db_dir" ||
           option == "ignore_db_dirs" || option == "performance_schema_instrument" ||
           option == "optimizer_switch";
}

ServerOptions by_name(const OptionList& options)
{
    ServerOptions named;
    for (const auto& option : options) {
        auto& known = named[option.name];
        const auto value = option.value.value_or("ON");
        known = adds_up(option.name) && !known.empty() ? cat(known, ",", value) : value;
    }
    return named;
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

} // namespace mmm::model
