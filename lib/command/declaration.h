// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The declaration of a program's commands and options. The parser, the help and the completion are
// all made from it (command_frame.h).
#pragma once

#include "lib/base/result.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace mmm::command {

using Words = std::vector<std::string>;

/// What the Tab key offers. Called only then, so it may ask the cluster.
using Suggestions = std::function<Words()>;

enum class Paths { none, files, directories };

/// The variable that gets an option's value. A bool makes the option a flag.
using Variable = std::variant<
    bool*,
    std::string*,
    Words*,
    unsigned*,
    std::uint16_t*,
    std::size_t*,
    std::optional<int>*>;

/// An option ("--from"), or a positional argument if the name has no dash ("HOST").
struct Option {
    std::string name;
    Variable variable;
    std::string help = {};
    bool is_required = false;
    bool is_value_optional = false;
    bool is_comma_separated = false;
    std::optional<std::pair<int, int>> range = {};
    Words choices = {};
    /// Returns what is wrong with a value; empty if nothing is.
    std::function<std::string(const std::string&)> check = {};
    std::vector<const Option*> excluded = {};
    const Option* needed = nullptr;
    Suggestions suggestions = {};
    Paths paths = Paths::none;
    std::size_t times_given = 0; ///< set by parse()

    Option& required()
    {
        is_required = true;
        return *this;
    }

    Option& value_optional()
    {
        is_value_optional = true;
        return *this;
    }

    Option& comma_separated()
    {
        is_comma_separated = true;
        return *this;
    }

    Option& within(int least, int most)
    {
        range = {least, most};
        return *this;
    }

    Option& one_of(Words words)
    {
        choices = std::move(words);
        return *this;
    }

    Option& checked_by(decltype(check) function)
    {
        check = std::move(function);
        return *this;
    }

    template<typename... Options>
    Option& excludes(const Options&... others)
    {
        (excluded.push_back(&others), ...);
        return *this;
    }

    Option& needs(const Option& other)
    {
        needed = &other;
        return *this;
    }

    Option& suggests(Suggestions function)
    {
        suggestions = std::move(function);
        return *this;
    }

    Option& suggests_words(Words words)
    {
        return suggests([words = std::move(words)] { return words; });
    }

    Option& takes_file()
    {
        paths = Paths::files;
        return *this;
    }

    Option& takes_directory()
    {
        paths = Paths::directories;
        return *this;
    }

    [[nodiscard]] bool is_given() const { return times_given > 0; }

    [[nodiscard]] bool is_flag() const { return std::holds_alternative<bool*>(variable); }

    [[nodiscard]] bool is_positional() const { return !name.starts_with('-'); }
};

/// A program, or one of its commands. A command that has commands needs exactly one of them.
struct Command {
    std::string name;
    std::string summary = {};
    /// Called after parsing, if this command was typed. It checks and converts the options' values.
    std::function<Result<>()> chosen = {};
    /// Everything behind the first positional argument is positional, too.
    bool has_options_first = false;
    // Lists, because references to their elements stay valid.
    std::list<Option> options = {};
    std::list<Command> commands = {};

    Option& add(std::string option, Variable variable, std::string help = {})
    {
        return options.emplace_back(Option{std::move(option), variable, std::move(help)});
    }

    Command& add_command(std::string command, std::string help, decltype(chosen) function = {})
    {
        return commands.emplace_back(
            Command{std::move(command), std::move(help), std::move(function)});
    }

    /// A null pointer if there is no such command.
    [[nodiscard]] const Command* find_command(std::string_view word) const;

    /// A null pointer if there is no such option.
    [[nodiscard]] const Option* find_option(std::string_view word) const;

    /// After parse(): true if the option was typed.
    [[nodiscard]] bool has(std::string_view option) const
    {
        return find_option(option) != nullptr && find_option(option)->is_given();
    }
};

/// What a second use of an option means.
enum class Repetition {
    flags_only,  ///< a flag may be repeated; a second value is an error
    last_counts, ///< for services: a unit's own option can be overridden
    refused
};

enum class Help {
    option,  ///< --help and --version
    command, ///< also the command "help", and --help-all
    own      ///< the program looks for these words itself
};

struct Program : Command {
    std::string version = {};
    std::string version_option = "--version";
    Help help = Help::option;
    Repetition repetition = Repetition::flags_only;
    /// What the program takes before its command and handles itself; only for the completion.
    Words own_options = {};
    /// Set by parse(): the program's own options as they were typed, in their order.
    std::vector<const Option*> typed_options = {};
};

} // namespace mmm::command
