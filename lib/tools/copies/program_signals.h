// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Ctrl-C and its kin, for commands that have to clean up before they end.
#pragma once

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"

#include <syslog.h>
#include <unistd.h>

#include <csignal>

namespace mmm::copies {

/// The signal that wants this program to end; 0 for none.
inline volatile std::sig_atomic_t signal_to_end = 0;

/// From here on SIGINT, SIGTERM and SIGHUP do not end the program, but make was_told_to_end() true.
/// A SIGHUP that is ignored, as under nohup, stays so.
inline void catch_signals()
{
    struct sigaction action{};

    action.sa_handler = [](int signal) { signal_to_end = signal; };
    if (::signal(SIGHUP, SIG_IGN) != SIG_IGN) {
        ::sigaction(SIGHUP, &action, nullptr);
    }
    for (const int signal : {SIGINT, SIGTERM}) {
        ::sigaction(signal, &action, nullptr);
    }
    ::signal(SIGPIPE, SIG_IGN);
}

/// Returns the command::Outcome of work that may take hours, and so goes on when its terminal is
/// closed. The system's log then gets what nobody can read any more.
template<typename Work>
auto outlast_terminal(const char* program, const Work& work)
{
    ::signal(SIGHUP, SIG_IGN);
    const bool had_terminal = ::isatty(STDERR_FILENO) == 1;
    auto outcome = work();
    if (had_terminal && ::isatty(STDERR_FILENO) == 0) {
        ::openlog(program, LOG_PID, LOG_USER);
        const auto said = printable(cat(trim(outcome.text), " ", join(outcome.messages, "; ")));
        ::syslog(outcome.exit_status == 0 ? LOG_NOTICE : LOG_ERR, "%s", said.c_str());
    }
    return outcome;
}

inline bool was_told_to_end()
{
    return signal_to_end != 0;
}

} // namespace mmm::copies
