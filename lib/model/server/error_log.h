// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server's error log: where it is, and which of its lines says why a start failed. Pure.
#pragma once

#include "lib/model/server/server_options.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// Returns the files that the last log_error in a server's options may refer to. Servers differ in
/// how they treat log_error without a file name. Empty if the server logs to standard error.
std::vector<std::string> error_log_files(
    const OptionList& options,
    std::string_view datadir,
    std::string_view pid_file,
    std::string_view host);

/// The file that log_bin_index names in the same options; empty without that option.
std::string log_index_file(const OptionList& options, std::string_view datadir);

/// Returns why a server exited, from its log since the launch: the first error that names a cause,
/// without time and tags. Option values and parts of statements are left out, because they may be
/// passwords. Empty if no line is an error.
std::optional<std::string> reason_in_log(std::string_view text);

/// Returns the errors at the end of the log of a server that has crashed, three at most, and in the
/// form of reason_in_log(). An error that ordinary messages have followed did not end the server.
std::vector<std::string> last_errors_in_log(std::string_view text);

/// The kernel's message that it has killed this process for lack of memory, or nothing.
std::optional<std::string> oom_kill_in(std::string_view kernel_log, std::int64_t pid);

struct LoggedDamage {
    std::string file; ///< as the server names it; empty if it does not
};

/// The corruption that InnoDB has reported since the server's last start. `known` is the result
/// for the log before `text`. This is only a reason to look, because clients can write whole lines
/// into the log.
std::optional<LoggedDamage> damage_in_log(std::string_view text, std::optional<LoggedDamage> known);

/// For a server that has ended: true if it reported damage, and then crashed or gave up its start.
bool has_died_of_damage(std::string_view text);

} // namespace mmm::model
