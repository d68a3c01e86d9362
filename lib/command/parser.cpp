// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Hands a declaration to CLI11. This is the only source that includes CLI11, which is slow to
// compile.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"

#include <CLI/CLI.hpp>

#include <map>

namespace mmm::command {

namespace {

class Parser {
public:
    explicit Parser(Program& program)
        : program_(program)
        , app_(program.summary, program.name)
    {
        if (program.help == Help::own) {
            app_.set_help_flag();
        } else {
            app_.set_help_flag("-h,--help", "show this message");
            if (program.help == Help::command) {
                app_.set_help_all_flag("--help-all", "show the options of all commands");
                help_command_ = app_.add_subcommand("help", "show the commands and their options");
            }
            app_.set_version_flag(program.version_option, "", "show the version");
        }
        declare(program, app_);
    }

    /// CLI11 reports errors, and a call for help, by exceptions; they end here.
    Result<std::string> parse(const Words& arguments)
    {
        try {
            app_.parse(reversed(arguments));
        } catch (const CLI::CallForVersion&) {
            return cat(program_.name, " ", program_.version, "\n");
        } catch (const CLI::CallForAllHelp&) {
            return help_of_all_commands();
        } catch (const CLI::CallForHelp&) {
            const auto typed = app_.get_subcommands();
            return typed.empty() ? app_.help() : typed.front()->help(program_.name);
        } catch (const CLI::ParseError& error) {
            return usage_error(join(split(error.what(), "\n"), "; "));
        }
        if (help_command_ != nullptr && help_command_->parsed()) {
            return help_of_all_commands();
        }
        RETURN_IF_ERROR(count_options());
        RETURN_IF_ERROR(choose(program_, app_));
        return std::string();
    }

    [[nodiscard]] Error usage_error(std::string_view what) const
    {
        return Error{
            Errc::bad_parameter,
            cat(what,
                "; see ",
                program_.name,
                program_.help == Help::option ? " --help" : " help")};
    }

private:
    /// As CLI11 wants them. It would take the next word for the value of "--name=", which scripts
    /// write for an empty variable.
    static Words reversed(const Words& arguments)
    {
        Words words;
        bool has_options = true;
        for (const auto& word : arguments) {
            has_options = has_options && word != "--";
            const bool is_empty =
                has_options && word.starts_with("--") && word.find('=') == word.size() - 1;
            words.push_back(is_empty ? word.substr(0, word.size() - 1) : word);
            if (is_empty) {
                words.emplace_back();
            }
        }
        return {words.rbegin(), words.rend()};
    }

    /// By a new parser: one that has parsed would describe the typed command only.
    [[nodiscard]] std::string help_of_all_commands() const
    {
        return Parser(program_).app_.help("", CLI::AppFormatMode::All);
    }

    void declare(Command& command, CLI::App& app)
    {
        app.positionals_at_end(command.has_options_first);
        for (auto& option : command.options) {
            options_[&option] = {&option, declare(option, app)};
        }
        if (!command.commands.empty()) {
            app.require_subcommand(1, 1);
        }
        for (auto& each : command.commands) {
            declare(each, *app.add_subcommand(each.name, each.summary));
        }
    }

    CLI::Option* declare(const Option& option, CLI::App& app)
    {
        auto* added = std::visit(
            [&]<typename Value>(Value* variable) {
                if constexpr (std::same_as<Value, bool>) {
                    return app.add_flag(option.name, *variable, option.help);
                } else {
                    return app.add_option(option.name, *variable, option.help);
                }
            },
            option.variable);
        added->required(option.is_required);
        if (option.is_value_optional) {
            added->expected(0, 1);
        }
        if (option.is_comma_separated) {
            added->delimiter(',');
        }
        if (program_.repetition == Repetition::last_counts && !option.is_positional()) {
            added->take_last();
        }
        if (option.range) {
            added->check(CLI::Range(option.range->first, option.range->second));
        }
        if (!option.choices.empty()) {
            added->check(CLI::IsMember(option.choices));
        }
        if (option.check) {
            added->check(option.check);
        }
        for (const auto* other : option.excluded) {
            added->excludes(options_.at(other).second);
        }
        if (option.needed != nullptr) {
            added->needs(options_.at(option.needed).second);
        }
        return added;
    }

    Result<> count_options()
    {
        for (const auto* typed : app_.parse_order()) {
            program_.typed_options.push_back(program_.find_option(typed->get_name()));
        }
        for (const auto& [key, both] : options_) {
            const auto& [option, parsed] = both;
            option->times_given = parsed->count();
            if (option->times_given > 1 && !option->is_positional() &&
                program_.repetition == Repetition::refused) {
                return usage_error(cat(option->name, " is given twice"));
            }
        }
        return {};
    }

    static Result<> choose(const Command& command, const CLI::App& app)
    {
        if (command.chosen) {
            RETURN_IF_ERROR(command.chosen());
        }
        const auto typed = app.get_subcommands();
        return typed.empty()
                   ? Result<>()
                   : choose(*command.find_command(typed.front()->get_name()), *typed.front());
    }

    Program& program_;
    CLI::App app_;
    CLI::App* help_command_ = nullptr;
    std::map<const Option*, std::pair<Option*, CLI::Option*>> options_;
};

} // namespace

Result<std::string> parse(Program& program, const Words& arguments)
{
    if (program.help != Help::own && asks_for_completion(arguments)) {
        return complete(program, arguments);
    }
    Parser parser(program);
    if (!program.commands.empty()) {
        if (arguments.empty()) {
            return parser.usage_error("a command is missing");
        }
        const auto& first = arguments.front();
        const bool is_help = program.help == Help::command && first == "help";
        if (!first.starts_with('-') && !is_help && program.find_command(first) == nullptr) {
            return parser.usage_error(cat("command \"", first, "\" is not known"));
        }
    }
    return parser.parse(arguments);
}

} // namespace mmm::command
