// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Mutual exclusion between processes of one host, by flock(2). The kernel releases the lock when
// its holder ends.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/base/result.h"

#include <string>

namespace mmm {

/// The lock is held until the object is destroyed.
class FileLock {
public:
    /// Creates the file if it is missing.
    /// Errors: timeout if another process holds the lock until the deadline.
    static Result<FileLock> take(const std::string& path, Deadline deadline);

    [[nodiscard]] int file() const { return file_.get(); }

private:
    explicit FileLock(Fd file)
        : file_(std::move(file))
    {
    }

    Fd file_;
};

} // namespace mmm
