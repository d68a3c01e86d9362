// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The words that the Tab key offers, by a program's declaration.
#include "lib/base/cat.h"
#include "lib/command/command_frame.h"

#include <algorithm>

namespace mmm::command {

namespace {

/// Where the cursor stands.
struct Cursor {
    const Command* command = nullptr; ///< a null pointer behind an unknown command
    const Option* awaits_value = nullptr;
    std::size_t positionals = 0; ///< typed so far

    void pass(const std::string& word)
    {
        if (word == "=") { // bash splits --name=value there
            return;
        }
        const auto* option = command->find_option(word);
        if (awaits_value != nullptr && (option == nullptr || !awaits_value->is_value_optional)) {
            awaits_value = nullptr;
        } else if (option != nullptr) {
            awaits_value = option->is_flag() ? nullptr : option;
        } else if (command->commands.empty()) {
            ++positionals;
        } else {
            command = command->find_command(word);
        }
    }
};

struct Offer {
    Words words;
    Paths paths = Paths::none;

    void add(const Words& more) { words.append_range(more); }

    void add_values_of(const Option& option)
    {
        add(option.suggestions ? option.suggestions() : option.choices);
        paths = option.paths;
    }
};

const Option* next_positional(const Cursor& cursor)
{
    std::size_t number = 0;
    for (const auto& option : cursor.command->options) {
        if (option.is_positional() &&
            (number++ == cursor.positionals || std::holds_alternative<Words*>(option.variable))) {
            return &option;
        }
    }
    return nullptr;
}

Offer offer_at(const Program& program, const Cursor& cursor)
{
    Offer offer;
    if (cursor.awaits_value != nullptr) {
        offer.add_values_of(*cursor.awaits_value);
        if (!cursor.awaits_value->is_value_optional) {
            return offer;
        }
    }
    const auto& command = *cursor.command;
    for (const auto& each : command.commands) {
        offer.words.push_back(each.name);
    }
    for (const auto& option : command.options) {
        if (!option.is_positional() && (!command.has_options_first || cursor.positionals == 0)) {
            offer.words.push_back(option.name);
        }
    }
    if (program.help != Help::own) {
        offer.words.emplace_back("--help");
    }
    if (&command == &program) {
        offer.add(program.help == Help::own ? program.own_options : Words{program.version_option});
        offer.add(program.help == Help::command ? Words{"help"} : Words());
    }
    if (const auto* positional = next_positional(cursor)) {
        offer.add_values_of(*positional);
    }
    return offer;
}

} // namespace

bool asks_for_completion(const Words& arguments)
{
    return arguments.size() > 1 && arguments.front() == "--complete";
}

std::string complete(const Program& program, const Words& arguments)
{
    Cursor cursor{&program};
    for (std::size_t i = 1; i + 1 < arguments.size() && cursor.command != nullptr; ++i) {
        cursor.pass(arguments[i]);
    }
    const auto offer = cursor.command == nullptr ? Offer() : offer_at(program, cursor);
    std::string text = "words\n";
    if (offer.paths != Paths::none) {
        text = offer.paths == Paths::files ? "files\n" : "directories\n";
    }
    for (const auto& word : offer.words) {
        if (!word.empty() && word.starts_with(arguments.back())) {
            text += cat(word, "\n");
        }
    }
    return text;
}

} // namespace mmm::command
