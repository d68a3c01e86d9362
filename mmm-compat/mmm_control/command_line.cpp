// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"
#include "mmm-compat/mmm_control/control_declaration.h"

#include <algorithm>

namespace mmm::control {

namespace {

/// Removes --strict and @CLUSTER from the front of `words`.
CommandLine take_front(command::Words& words)
{
    CommandLine line;
    const auto take_strict = [&] {
        if (!words.empty() && words.front() == "--strict") {
            line.strict = true;
            words.erase(words.begin());
        }
    };
    take_strict();
    if (!words.empty() && words.front().starts_with('@')) {
        line.cluster = words.front().substr(1);
        words.erase(words.begin());
        take_strict();
    }
    return line;
}

std::optional<Command> find_command(command::Words words)
{
    if (words.empty()) {
        return std::nullopt;
    }
    ControlDeclaration declaration;
    const auto name = words.front();
    const bool is_known = declaration.program().find_command(name) != nullptr;
    if ((words.back() == "--help" || words.back() == "-h") && (words.size() == 1 || is_known)) {
        return Command{Verb::help, words.size() == 1 ? command::Words() : command::Words{name}};
    }
    if (!is_known) {
        return std::nullopt;
    }
    auto parsed = declaration.parse(words);
    if (parsed || !declaration.takes_any_word(name)) {
        return parsed;
    }
    // MMM only counted the words: "set_online -x" is about a host named "-x".
    words.insert(words.begin() + 1, "--");
    return ControlDeclaration().parse(words);
}

} // namespace

CommandLine parse_command_line(const std::vector<std::string>& arguments)
{
    auto words = arguments;
    auto line = take_front(words);
    line.empty = words.empty();
    line.line = join(words, " ");
    line.command = find_command(split(line.line));
    return line;
}

std::string
complete_command_line(const std::vector<std::string>& arguments, const ViewOfCluster& view_of)
{
    command::Words words(arguments.begin() + 1, arguments.end() - 1);
    const auto cluster = take_front(words).cluster;
    words.insert(words.begin(), arguments.front());
    words.push_back(arguments.back());
    return command::complete(ControlDeclaration([&] { return view_of(cluster); }).program(), words);
}

std::string help_text(std::string_view name)
{
    const ControlDeclaration declaration;
    const auto line = [](std::string_view syntax, std::string_view help) {
        constexpr std::size_t syntax_width = 33;
        return cat(
            "    ", syntax, std::string(syntax_width - syntax.size(), ' '), " - ", help, "\n");
    };
    const auto lines = [&](bool of_mmm) {
        std::string text;
        for (const auto& usage : declaration.usages()) {
            if (usage.is_of_mmm == of_mmm && (name.empty() || usage.name() == name)) {
                text += line(usage.syntax, usage.help);
            }
        }
        return text;
    };
    if (!name.empty()) {
        return cat(lines(true), lines(false), "\nman 8 mmm_control tells more.\n");
    }
    return cat(
        "Valid commands are:\n",
        lines(true),
        "\nMySQL-MMM had not:\n",
        lines(false),
        line("<command> --help", "show what <command> takes"));
}

} // namespace mmm::control
