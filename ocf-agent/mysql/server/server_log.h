// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The server's own messages: its log_error, and its standard output and error, which the agent
// keeps in /var/log/mmm-ha. Debian's MariaDB has no log_error, and every server reports a wrong
// option file or a missing library before it has opened log_error.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/node/settings.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Opens, for appending, the output file of a server that is about to be launched. A large file is
/// rotated first, for hosts without logrotate. Errors: the file cannot be opened safely.
Result<Fd> open_server_output(const Settings& settings);

/// Where a log ended before a server was launched.
struct LogEnd {
    std::string file;
    std::uint64_t size = 0;
};

/// Returns the ends of all files that the server may log to. Its output file comes first.
std::vector<LogEnd> ends_of_logs(const Settings& settings);

/// model::log_index_file() of the server's options.
std::string named_log_index(const Settings& settings);

/// What a server has logged after these ends.
struct ServerWords {
    std::string file;                  ///< the file that an operator should read
    std::optional<std::string> reason; ///< model::reason_in_log()
};

ServerWords read_server_words(const Settings& settings, const std::vector<LogEnd>& ends);

/// Why the last server has crashed, as far as the kernel or its own logs tell; otherwise empty.
std::string cause_of_crash(const Settings& settings, const std::vector<LogEnd>& logs, pid_t pid);

/// Returns the whole lines after `end`, of the last megabyte at most, and moves `end` behind them.
std::string read_new_lines(const Settings& settings, LogEnd& end);

} // namespace mmm::mysql
