// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells a server that makes progress with its start or its shutdown from one that stands still.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>

namespace mmm::mysql {

/// When its action's time is over, a server that has done nothing for so long counts as hung.
constexpr std::chrono::seconds idle_limit_of_action{10};
/// In the background nobody waits for it, and it may wait for a disk for a while.
constexpr std::chrono::seconds standstill_limit{60};

/// Checks whether a process makes progress: it computes, reads or writes.
class WorkWatch {
public:
    explicit WorkWatch(pid_t process);

    /// Returns how long the process has been almost idle. Call this at least every few seconds.
    std::chrono::milliseconds idle();

private:
    pid_t process_;
    std::uint64_t done_;
    std::chrono::steady_clock::time_point looked_at_;
    std::chrono::steady_clock::time_point busy_at_;
};

} // namespace mmm::mysql
