// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Ctrl-C and its kin, for commands that have to clean up before they end.
#pragma once

#include <csignal>

namespace mmm::copies {

/// The signal that wants this program to end; 0 for none.
inline volatile std::sig_atomic_t signal_to_end = 0;

/// From here on SIGINT, SIGTERM and SIGHUP do not end the program, but make was_told_to_end() true.
inline void catch_signals()
{
    struct sigaction action {};

    action.sa_handler = [](int signal) { signal_to_end = signal; };
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
        ::sigaction(signal, &action, nullptr);
    }
    ::signal(SIGPIPE, SIG_IGN);
}

inline bool was_told_to_end()
{
    return signal_to_end != 0;
}

} // namespace mmm::copies
