// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/chore_options.h"

#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::control {

namespace {

bool take_flag(std::vector<std::string>& words, std::string_view flag)
{
    const auto found = std::ranges::find(words, flag);
    if (found == words.end()) {
        return false;
    }
    words.erase(found);
    return true;
}

/// An option without its value stays among the words.
std::optional<std::string> take_value(std::vector<std::string>& words, std::string_view option)
{
    const auto found = std::ranges::find(words, option);
    if (found == words.end() || found + 1 == words.end()) {
        return std::nullopt;
    }
    auto value = *(found + 1);
    words.erase(found, found + 2);
    return value;
}

} // namespace

std::optional<Command> parse_chore(std::string_view name, std::vector<std::string> words)
{
    constexpr int most_hours = 24 * 365;
    Command command{.verb = Verb::restart, .arguments = {}};
    command.json = take_flag(words, "--json");
    bool fits = false;
    if (name == "restart") {
        command.pause = take_flag(words, "--pause");
        const bool all = take_flag(words, "--all");
        fits = words.size() == (all ? 0U : 1U);
    } else if (name == "quarantine") {
        command.verb = take_flag(words, "--end") ? Verb::end_quarantine : Verb::quarantine;
        if (command.verb == Verb::quarantine) {
            command.sql = !command.json && take_flag(words, "--sql");
            command.login = take_value(words, "--login").value_or("");
        }
        fits = words.size() == 1;
    } else if (name == "report") {
        command.verb = Verb::report;
        if (const auto hours = take_value(words, "--hours")) {
            command.hours = parse_number<int>(*hours).value_or(0);
        }
        fits = words.size() <= 1 && command.hours > 0 && command.hours <= most_hours;
    }
    if (!fits || (!words.empty() && words.front().starts_with('-'))) {
        return std::nullopt;
    }
    command.arguments = std::move(words);
    return command;
}

} // namespace mmm::control
