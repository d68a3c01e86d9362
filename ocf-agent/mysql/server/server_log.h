// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a server writes about itself: to its log_error, and to its standard output and error, which
// the agent keeps in /var/log/mmm-ha. Debian's MariaDB has no log_error, and every server speaks of
// a wrong option file or a missing library before it has opened that.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/node/settings.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// The file for the outputs of a server that is about to be launched, to append to. A large one is
/// put aside first, for hosts without logrotate. Errors: it cannot be opened safely.
Result<Fd> open_server_output(const Settings& settings);

/// Where a log ended before a server was launched.
struct LogEnd {
    std::string file;
    std::uint64_t size = 0;
};

/// Of all files that the server may write to; the one for its outputs is the first.
std::vector<LogEnd> ends_of_logs(const Settings& settings);

/// What a server has written behind these ends.
struct ServerWords {
    std::string file;                  ///< where an operator reads on
    std::optional<std::string> reason; ///< model::reason_in_log()
};

ServerWords read_server_words(const Settings& settings, const std::vector<LogEnd>& ends);

} // namespace mmm::mysql
