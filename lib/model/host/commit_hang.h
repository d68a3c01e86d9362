// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells a writer that hangs inside its commits from a busy one, and from one that a session holds
// up. The server's use of the processor says nothing, because readers go on. Pure.
#pragma once

#include "lib/model/host/commit_wait.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What can be seen of a server without the lock of its binary log.
struct CommitSigns {
    StalledWrites stalled = {};
    /// Each of these changes with any write to that log. Empty if the log's files cannot be seen.
    std::string binary_log = {};
    std::string redo_log = {};
    bool waits_for_disk = false;  ///< for anything but a read
    bool computes = false;        ///< the process as a whole
    bool commit_computes = false; ///< by a short sample, which fits between a commit's pauses
    /// The threads that have computed since the last look without a pause.
    unsigned computing_threads = 0;
    std::int64_t uptime_ms = 0;
    std::int64_t now = 0; ///< seconds since the epoch
};

struct HangLimits {
    /// For how long nothing at all may be done for the commits.
    std::chrono::milliseconds standstill{};
    /// For how long a thread's work counts as the commit's, while it may be another statement's.
    std::chrono::milliseconds unclear_work{};
};

class CommitHang {
public:
    /// Returns the statements whose sessions are to be ended now. That costs less than the end of
    /// the server, and shows whether one of them was the cause.
    std::vector<RunningStatement> add(const CommitSigns& signs, const HangLimits& limits);

    /// True if the last look has found a commit that takes long.
    [[nodiscard]] bool is_suspicious() const { return last_.has_value(); }

    /// Set once commits have waited too long, unless for a replica, which the monitor sees.
    [[nodiscard]] const std::optional<CommitWait>& wait() const { return wait_; }

    /// True if the commits have stood still for too long, and no session can be the cause.
    [[nodiscard]] bool is_hung() const { return is_hung_; }

private:
    [[nodiscard]] bool has_progress(
        const CommitSigns& before, const CommitSigns& signs, const HangLimits& limits) const;
    void note_wait(const CommitSigns& signs);
    std::vector<RunningStatement> next_to_end(const StalledWrites& stalled);

    std::optional<CommitSigns> last_;
    std::optional<CommitWait> wait_;
    std::chrono::milliseconds waited_{0};
    std::chrono::milliseconds standstill_{0};
    bool has_computed_ = false;
    std::vector<std::uint64_t> ended_;
    std::chrono::milliseconds next_step_at_{0}; ///< in terms of waited_
    bool is_hung_ = false;
};

} // namespace mmm::model
