// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which settings of a running server its next start changes, apart from those of mmm-ha. Pure.
#pragma once

#include "lib/model/server/server_version.h"
#include "lib/model/server/waiting_settings.h"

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

/// MySQL counts a variable as set when any session has set its own copy. So an origin is dropped
/// if the value is the default that `help` names, or if `help` has no option for it.
RunningSettings without_defaults(RunningSettings running, std::string_view help);

/// A line for each variable that differs from the option files, or that has a value which they do
/// not give it any more. `own_file` is mmm-ha's option file, whose settings are left out.
std::vector<std::string> changes_at_next_start(
    const RunningSettings& running, const ServerOptions& in_files, std::string_view own_file);

/// "max_connections = 500" for each value that SET GLOBAL may have given, for who cannot read the
/// files.
std::vector<std::string> set_at_run_time(const RunningSettings& running);

} // namespace mmm::model
