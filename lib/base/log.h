// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Logging for programs that run for milliseconds. The levels are Pacemaker's: error = an action
// failed, warning = a problem that did not stop the action, notice = an important success (the
// writer became writable), info = for troubleshooting, debug = for developers.
// No logging library is used: libqb pulls in libsystemd and its compressors, which adds 0.6 ms of
// loading to a monitor action of 3 ms (tests/bench measures it).
#pragma once

#include "lib/base/result.h"

#include <string>
#include <string_view>

namespace mmm::log {

enum class Level { error, warning, notice, info, debug };

/// Sends a resource agent's log lines where ocf_log does: to the file HA_LOGFILE and the syslog
/// facility HA_LOGFACILITY if the cluster manager sets them, otherwise to stderr, which Pacemaker's
/// executor records. Debug lines are written only with HA_debug. Each line starts with the tag.
void open_for_agent(std::string_view tag);

/// Reopens the log in a background process, which has closed all inherited files.
void open_again();

void write(Level level, const std::string& message);

inline void error(const std::string& message)
{
    write(Level::error, message);
}

inline void warning(const std::string& message)
{
    write(Level::warning, message);
}

inline void notice(const std::string& message)
{
    write(Level::notice, message);
}

inline void info(const std::string& message)
{
    write(Level::info, message);
}

inline void debug(const std::string& message)
{
    write(Level::debug, message);
}

/// Logs the error, if there is one, as a warning. For failures that do not stop the caller.
inline void failure(const Result<>& done)
{
    if (!done) {
        warning(done.error().message);
    }
}

} // namespace mmm::log
