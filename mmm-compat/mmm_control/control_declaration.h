// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Declares each command of mmm_control once: its words, its lines of the help, and what the Tab key
// offers. Pure.
#pragma once

#include "lib/command/declaration.h"
#include "lib/model/cluster/mmm_view.h"
#include "mmm-compat/mmm_control/command_line.h"

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::control {

/// One line of the help.
struct Usage {
    std::string_view syntax;
    std::string_view help;
    bool is_of_mmm = false; ///< the line stands in MMM's help, in these words

    [[nodiscard]] std::string_view name() const { return syntax.substr(0, syntax.find(' ')); }
};

/// What "help COMMAND" says below the command's lines of the help.
struct CommandDetails {
    std::string about;
    std::vector<Usage> options;
    std::vector<std::string_view> examples; ///< the words behind "mmm_control"
};

class ControlDeclaration {
public:
    /// `view` is called for the Tab key only.
    explicit ControlDeclaration(std::function<model::MmmView()> view = {});
    ControlDeclaration(const ControlDeclaration&) = delete;
    ControlDeclaration& operator=(const ControlDeclaration&) = delete;
    ControlDeclaration(ControlDeclaration&&) = delete;
    ControlDeclaration& operator=(ControlDeclaration&&) = delete;
    ~ControlDeclaration() = default;

    [[nodiscard]] const command::Program& program() const { return program_; }

    [[nodiscard]] const std::vector<Usage>& usages() const { return usages_; }

    /// A null pointer for an unknown command.
    [[nodiscard]] const CommandDetails* details(std::string_view name) const;

    /// True if the arguments of this command may look like options.
    [[nodiscard]] bool takes_any_word(std::string_view name) const;

    /// Empty for words that are no command. Call it once.
    std::optional<Command> parse(const command::Words& words);

private:
    /// Completes `parsed_` from the options; returns false if they do not fit together.
    using OptionCheck = std::function<bool()>;

    command::Command&
    add(command::Command& parent, const std::string& name, Verb verb, OptionCheck check = {});
    command::Command& add_of_mmm(Verb verb, Usage usage, OptionCheck check = {});
    command::Option&
    add_argument(command::Command& to, const char* name, command::Suggestions suggestions = {});
    /// Begins the details of a command; the options that are added next belong to that command.
    void describe(std::string_view name, std::string about, std::vector<std::string_view> examples);
    /// `usage` is the option with its value, such as "--last <n>", and the explanation.
    command::Option& add_option(command::Command& to, Usage usage, command::Variable variable);
    command::Option& add_json(command::Command& to);
    void add_cold(command::Command& to);
    command::Option& add_watch(command::Command& to);
    bool take_watch();
    /// Marks a command that a signal may end at any moment.
    command::Command& only_reads(command::Command& declared);
    void add_help_and_ping();
    void add_show_and_checks();
    void add_states_and_modes();
    void add_moves();
    void add_status_and_why();
    void add_plan();
    void add_drill_and_history();
    void add_promote_and_restart();
    void add_quarantine();
    void add_report();
    void add_compare();
    void add_new_forms_of_mmm_commands();
    [[nodiscard]] command::Suggestions hosts(command::Words more = {}) const;
    [[nodiscard]] command::Suggestions roles() const;
    [[nodiscard]] command::Suggestions addresses() const;

    /// True if the typed command has this option.
    [[nodiscard]] bool has(std::string_view option) const { return typed_->has(option); }

    std::function<model::MmmView()> view_;
    command::Program program_{{"mmm_control"}};
    std::vector<Usage> usages_;
    std::map<std::string_view, CommandDetails> details_;
    std::string_view described_; ///< the command that is being declared
    const command::Command* typed_ = nullptr;
    Command parsed_;
    std::array<std::string, 2> arguments_;
    std::string value_; ///< no command has two options with a value
    bool flag_ = false; ///< of the flags that has() is asked for
};

} // namespace mmm::control
