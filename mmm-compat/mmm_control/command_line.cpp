// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"
#include "lib/tools/model/control/wrapped_text.h"
#include "mmm-compat/mmm_control/control_declaration.h"

#include <algorithm>
#include <numeric>
#include <utility>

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
    // The options of "promote" stand before the host, but --json is harmless anywhere.
    if (name == "promote" && words.back() == "--json") {
        std::rotate(words.begin() + 1, words.end() - 1, words.end());
    }
    auto parsed = declaration.parse(words);
    if (parsed || !declaration.takes_any_word(name)) {
        return parsed;
    }
    // MMM only counted the words: "set_online -x" is about a host named "-x".
    words.insert(words.begin() + 1, "--");
    return ControlDeclaration().parse(words);
}

constexpr std::size_t help_page_width = 100;
/// Where the explanation begins in MMM's help.
constexpr std::size_t help_text_column = 40;

std::string help_line(std::string_view syntax, std::string_view help)
{
    constexpr std::string_view dash = " - ";
    auto line = cat("    ", syntax);
    line.resize(std::max(line.size(), help_text_column - dash.size()), ' ');
    return cat(line, dash, help, "\n");
}

/// Of all commands if `name` is empty.
std::string usage_lines(const ControlDeclaration& declaration, bool of_mmm, std::string_view name)
{
    std::string text;
    for (const auto& usage : declaration.usages()) {
        if (usage.is_of_mmm == of_mmm && (name.empty() || usage.name() == name)) {
            text += help_line(usage.syntax, usage.help);
        }
    }
    return text;
}

std::string forms_of(const ControlDeclaration& declaration, std::string_view name)
{
    return cat(usage_lines(declaration, true, name), usage_lines(declaration, false, name));
}

std::string details_text(const CommandDetails& details, bool is_of_mmm)
{
    auto text = cat(model::wrap_text(details.about, help_page_width, 0), "\n");
    text += details.options.empty() ? "" : "\nOptions:\n";
    for (const auto& option : details.options) {
        text += model::wrap_text(
            help_line(option.syntax, option.help), help_page_width, help_text_column);
    }
    text += details.examples.size() == 1 ? "\nExample:\n" : "\nExamples:\n";
    for (const auto example : details.examples) {
        text += cat("    mmm_control ", example, "\n");
    }
    return cat(
        text,
        is_of_mmm
            ? "\nIn a script put --strict before the command: an error then gives an exit "
              "status other than 0.\n"
            : "\nThe exit status is 0 only if the command has succeeded and found no fault.\n",
        "For more, see man 8 mmm_control.\n");
}

/// Counts the letters that are missing, extra or wrong, and the pairs that are swapped.
std::size_t typing_errors(std::string_view typed, std::string_view name)
{
    std::vector<std::size_t> row(name.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    auto above = row;
    for (std::size_t i = 1; i <= typed.size(); ++i) {
        const auto two_above = std::exchange(above, row);
        row[0] = i;
        for (std::size_t j = 1; j <= name.size(); ++j) {
            const std::size_t wrong = typed[i - 1] == name[j - 1] ? 0 : 1;
            row[j] = std::min({above[j] + 1, row[j - 1] + 1, above[j - 1] + wrong});
            if (i > 1 && j > 1 && typed[i - 1] == name[j - 2] && typed[i - 2] == name[j - 1]) {
                row[j] = std::min(row[j], two_above[j - 2] + 1);
            }
        }
    }
    return row.back();
}

/// Several if they are equally near. Upper case counts as wrong: MMM answers "SHOW" with its list.
command::Words nearest_commands(const ControlDeclaration& declaration, std::string_view typed)
{
    // With two errors a short word would be near to anything.
    std::size_t fewest = typed.size() > 4 ? 2 : 1;
    command::Words nearest;
    for (const auto& each : declaration.program().commands) {
        const bool is_abbreviation = typed.size() >= 3 && each.name.starts_with(typed);
        const std::size_t errors = is_abbreviation ? 1 : typing_errors(typed, each.name);
        if (errors < fewest) {
            fewest = errors;
            nearest.clear();
        }
        if (errors == fewest) {
            nearest.push_back(each.name);
        }
    }
    return nearest;
}

/// The commands of MySQL-MMM in its own words, and then ours, except for those already shown.
std::string command_list(const ControlDeclaration& declaration, const command::Words& shown)
{
    auto text = cat(usage_lines(declaration, true, {}), "\nMore commands:\n");
    for (const auto& usage : declaration.usages()) {
        if (!usage.is_of_mmm && !contains(shown, usage.name())) {
            text += help_line(usage.syntax, usage.help);
        }
    }
    return cat(
        text,
        help_line("<command> --json", "answer in JSON, for every command that reports"),
        help_line("--strict <command>", "MMM's commands too exit with 1 or 2 on an error"),
        help_line("help <command>", "explain the options of <command>, with an example"),
        help_line("<command> --help", "the same"));
}

/// True for any other word too: MMM has answered it as an invalid command.
bool is_command_of_mmm(const command::Words& words)
{
    const ControlDeclaration declaration;
    const auto meant = words.empty() ? command::Words() : nearest_commands(declaration, words[0]);
    return meant.empty() || std::ranges::any_of(meant, [&](const std::string& name) {
               return !usage_lines(declaration, true, name).empty();
           });
}

} // namespace

CommandLine parse_command_line(const std::vector<std::string>& arguments)
{
    auto words = arguments;
    auto line = take_front(words);
    line.empty = words.empty();
    line.line = join(words, " ");
    line.command = find_command(split(line.line));
    line.is_of_mmm = is_command_of_mmm(split(line.line));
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
    if (const auto* details = declaration.details(name)) {
        const bool is_of_mmm = !usage_lines(declaration, true, name).empty();
        return cat(forms_of(declaration, name), "\n", details_text(*details, is_of_mmm));
    }
    const command::Words everyday{"status", "why", "switchover", "restart", "history"};
    std::string text = "Everyday commands:\n";
    for (const auto& command : everyday) {
        text += usage_lines(declaration, false, command);
    }
    return cat(text, "\nCommands of MySQL-MMM:\n", command_list(declaration, everyday));
}

std::string invalid_command_reply(std::string_view line)
{
    const ControlDeclaration declaration;
    auto words = split(line);
    if (words.size() > 1 && words.front() == "help") {
        words.erase(words.begin());
    }
    const auto typed = words.empty() ? std::string() : words.front();
    const auto invalid = cat("Invalid command '", line, "'");
    const bool is_known = declaration.details(typed) != nullptr;
    if (is_known && usage_lines(declaration, true, typed).empty()) {
        return cat(
            invalid,
            "\n\nUsage:\n",
            forms_of(declaration, typed),
            "\n'mmm_control help ",
            typed,
            "' explains the options.\n");
    }
    const auto nearest = is_known ? command::Words() : nearest_commands(declaration, typed);
    return nearest.empty()
               ? cat(invalid, "\n\nValid commands are:\n", command_list(declaration, {}))
               : cat(invalid, ". Did you mean '", join(nearest, "' or '"), "'?");
}

} // namespace mmm::control
