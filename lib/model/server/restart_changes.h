// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which settings of a running server its next start changes, apart from those of mmm-ha. Pure.
#pragma once

#include "lib/model/server/server_version.h"
#include "lib/model/server/waiting_settings.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

struct RunningSettings {
    ServerOptions variables = {};
    /// The answer to origins_statement(). A variable that has its default is missing.
    ServerOptions origins = {};
};

/// Its rows have a variable's `name`, and the `origin` of its value. Empty for a server that does
/// not know these: MySQL before 8.0.
std::string origins_statement(const ServerSeries& series);

/// The command that prints what without_defaults() needs; empty if nothing is needed.
std::vector<std::string> defaults_command(const ServerSeries& series, const std::string& program);

/// Runs the server's program so that it touches no file of the running server.
std::vector<std::string>
command_without_files(const std::string& program, const std::vector<std::string>& options);

/// MySQL counts a variable as set when any session has set its own copy. So an origin is dropped
/// if the value is the default that `help` names, or if `help` has no option for it.
RunningSettings without_defaults(RunningSettings running, std::string_view help);

/// A line for each variable that differs from the option files, or that has a value which they do
/// not give it any more. `own_file` is mmm-ha's option file, whose settings are left out.
/// `after_start` is values_in_help() with those files, if that is known.
std::vector<std::string> changes_at_next_start(
    const RunningSettings& running,
    const ServerOptions& in_files,
    std::string_view own_file,
    const ServerOptions& after_start = {});

/// The table at the end of `mysqld --verbose --help`, by option_of_variable().
ServerOptions values_in_help(std::string_view help);

/// The options that the lines of an option file set, by option_of_variable().
std::vector<std::string> options_named_in(std::string_view option_file);

/// A digest for each variable that has the value which the option files give it.
std::vector<std::string>
digests_in_force(const ServerOptions& variables, const ServerOptions& in_files);

/// "max_connections = 500" for each value that SET GLOBAL may have given, for who cannot read the
/// files. `in_force` are the host's digests_in_force().
std::vector<std::string>
set_at_run_time(const RunningSettings& running, const std::vector<std::string>& in_force = {});

/// The variable that an option sets, among those of a server; empty if it has none.
std::string variable_of_option(const std::string& option, const ServerOptions& variables);

struct SwitchedVariable {
    std::string name;                      ///< empty if the server has none
    std::optional<std::string> value = {}; ///< if the option's prefix gives one
};

/// Like variable_of_option(), but it also understands "skip_", "disable_" and "enable_".
SwitchedVariable switched_variable(const std::string& option, const ServerOptions& variables);

/// The option that sets a variable.
std::string option_of_variable(const std::string& variable);

/// Whether a variable has the value of an option, as the server understands that.
bool is_in_force(std::string_view option, std::string_view variable);

} // namespace mmm::model
