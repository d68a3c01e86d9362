// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MySQL-MMM's command language: the words, and how many arguments each takes; and the commands that
// MMM had not. Pure.
#pragma once

#include "lib/model/cluster/mmm_view.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::control {

enum class Verb {
    help,
    ping,
    show,
    checks,
    set_online,
    set_offline,
    mode,
    set_active,
    set_manual,
    set_passive,
    move_role,
    move_role_by_force,
    set_ip,
    // Not MMM's:
    move_role_now,
    switchover,
    switchover_now,
    history,
    restart,
    quarantine,
    end_quarantine,
    report,
    compare,
    status,
    why,
    plan_move_role,
    plan_lose,
    drill,
    drill_kill,
    drill_fence,
    promote,
    promote_accepting_loss
};

struct Command {
    Verb verb = Verb::help;
    std::vector<std::string> arguments; ///< without the command's name and without options
    std::optional<std::size_t> last = std::nullopt;           ///< history --last N
    bool json = false;                                        ///< --json
    std::optional<std::chrono::seconds> watch = std::nullopt; ///< show, status --watch [SECONDS]
    bool yes = false;                                         ///< --yes: nobody is asked
    bool only_pending = false;                                ///< restart --pending
    bool pause = false;                                       ///< restart --pause
    bool empties_memory_tables = false;                       ///< restart --empty-memory-tables
    bool sql = false;                                         ///< quarantine --sql
    std::string login = {};                                   ///< quarantine --login FILE
    int hours = 6;                                            ///< report --hours N
    bool with_kept = false;                                   ///< quarantine --with-kept
    bool shows_passwords = false;                             ///< quarantine --show-passwords
    std::vector<std::string> tables = {};                     ///< compare --tables LIST
    bool check = false;                                       ///< status --check
    bool cold = false;             ///< --cold: the next writer is not warmed
    bool is_automatic = false;     ///< compare --auto
    bool changes_something = true; ///< then a signal must not end the command half-way
};

struct CommandLine {
    std::string cluster;            ///< after the @, or empty
    bool strict = false;            ///< --strict: MMM's commands report errors by their status too
    bool is_of_mmm = true;          ///< false for a command that MMM lacks, even if it is mistyped
    bool empty = true;              ///< no word besides these
    std::string line;               ///< the words as they were given, joined by blanks
    std::optional<Command> command; ///< none: no such command, or a wrong number of arguments
};

/// Understands the arguments of the program (without its name) as MMM's daemon did: joined to one
/// line and taken apart at blanks, so that quoting makes no difference.
CommandLine parse_command_line(const std::vector<std::string>& arguments);

/// Reads the cluster that has this name (what follows the @); empty if the cluster does not answer.
using ViewOfCluster = std::function<model::MmmView(const std::string& name)>;

/// The answer to the Tab key, for arguments of which command::asks_for_completion() is true.
std::string
complete_command_line(const std::vector<std::string>& arguments, const ViewOfCluster& view_of);

/// The text of "help", without the empty line after it: MMM's, and then the further commands. With
/// a name: the forms of that command, its options and examples.
std::string help_text(std::string_view name = {});

/// "Invalid command", with the commands nearest to a mistyped word in the same line, or with the
/// forms of a command that got wrong arguments. The whole help, as from MMM, when no command is
/// near, and for wrong arguments of MMM's own commands.
std::string invalid_command_reply(std::string_view line);

} // namespace mmm::control
