// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pauses, and waits for a condition that has to be polled.
#pragma once

#include "lib/base/deadline.h"

#include <poll.h>

#include <chrono>

namespace mmm {

/// A signal ends the pause early, so that the caller can react to the signal.
inline void pause_for(std::chrono::milliseconds time)
{
    ::poll(nullptr, 0, static_cast<int>(time.count()));
}

/// Calls `ask` until `is_final` accepts its answer, or the deadline has passed; at least once.
/// Returns the last answer.
template<typename Ask, typename IsFinal>
auto ask_until(
    Deadline deadline, std::chrono::milliseconds pause, const Ask& ask, const IsFinal& is_final)
{
    for (;;) {
        auto answer = ask();
        if (is_final(answer) || deadline.passed()) {
            return answer;
        }
        pause_for(pause);
    }
}

/// Calls `is_done` until it returns true, at least once. False if the deadline has passed before.
template<typename IsDone>
bool wait_for(Deadline deadline, std::chrono::milliseconds pause, const IsDone& is_done)
{
    return ask_until(deadline, pause, is_done, [](bool done) { return done; });
}

} // namespace mmm
