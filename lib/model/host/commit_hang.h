// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells a writer that hangs inside its commits from a busy one. Its use of the processor says
// nothing, because readers go on. Only its logs show whether commits make progress. Pure.
#pragma once

#include "lib/model/host/commit_wait.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

/// What can be seen of a server without the lock of its binary log.
struct CommitSigns {
    StalledWrites stalled = {};
    /// Each of these changes with any write to that log. Empty if the log's files cannot be seen.
    std::string binary_log = {};
    std::string redo_log = {};
    bool waits_for_disk = false; ///< for anything but a read
    bool computes = false;
    std::int64_t uptime_ms = 0;
    std::int64_t now = 0; ///< seconds since the epoch
};

class CommitHang {
public:
    void add(const CommitSigns& signs);

    /// True if the last look has found a commit that takes long.
    [[nodiscard]] bool is_suspicious() const { return last_.has_value(); }

    /// Set once commits have waited too long, unless for a replica, which the monitor sees.
    [[nodiscard]] const std::optional<CommitWait>& wait() const { return wait_; }

    /// For how long nothing at all has been done for these commits.
    [[nodiscard]] std::chrono::milliseconds standstill() const { return standstill_; }

private:
    std::optional<CommitSigns> last_;
    std::optional<CommitWait> wait_;
    std::chrono::milliseconds waited_{0};
    std::chrono::milliseconds standstill_{0};
};

} // namespace mmm::model
