// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Allows only one process of a kind on this host, and identifies that process. Uses a record lock
// (fcntl(2)), whose holder the kernel can report.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/result.h"

#include <sys/types.h>

#include <optional>
#include <string>

namespace mmm {

/// The lock is held until the object is destroyed or the process ends. Child processes do not
/// inherit it, so a held lock means that the process that took it is alive.
class ProcessLock {
public:
    /// Creates the file if it is missing.
    /// Errors: conflict if another process holds the lock until the deadline.
    static Result<ProcessLock> take(const std::string& path, Deadline deadline);

    /// Returns the process that holds the lock now. Empty if the lock is free.
    static std::optional<pid_t> holder(const std::string& path);

    /// Ends that process: with SIGTERM, and two seconds later with SIGKILL. Errors: timeout.
    static Result<> end_holder(const std::string& path, Deadline deadline);

    /// False if the file was removed or replaced. The lock then no longer excludes other processes.
    [[nodiscard]] bool still_in_place() const;

private:
    ProcessLock(Fd file, std::string path);

    Fd file_;
    std::string path_;
};

} // namespace mmm
