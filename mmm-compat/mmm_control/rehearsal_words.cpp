// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/rehearsal_words.h"

#include <algorithm>
#include <utility>

namespace mmm::control {

std::optional<Command> parse_plan_lose(std::vector<std::string> words)
{
    const auto options = std::erase(words, "--json");
    const auto is_option = [](const std::string& word) { return word.starts_with('-'); };
    if (options > 1 || words.size() > 2 || std::ranges::any_of(words, is_option) ||
        (words.size() == 2 && words.front() == words.back())) {
        return std::nullopt;
    }
    Command command{.verb = Verb::plan_lose, .arguments = std::move(words)};
    command.json = options == 1;
    return command;
}

std::optional<Command> parse_drill(const std::vector<std::string>& words)
{
    Command command{.verb = Verb::drill, .arguments = {}};
    for (auto word = words.begin(); word != words.end(); ++word) {
        if ((*word == "--kill" || *word == "--fence") && command.verb == Verb::drill) {
            command.verb = *word == "--kill" ? Verb::drill_kill : Verb::drill_fence;
        } else if (*word == "--json" && !command.json) {
            command.json = true;
        } else if (*word == "--yes" && !command.yes) {
            command.yes = true;
        } else if (*word == "--account" && command.arguments.empty() && word + 1 != words.end()) {
            command.arguments.push_back(*++word);
        } else {
            return std::nullopt;
        }
    }
    return command;
}

} // namespace mmm::control
