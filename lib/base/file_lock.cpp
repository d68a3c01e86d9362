// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/file_lock.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/wait.h"

#include <fcntl.h>
#include <sys/file.h>

#include <filesystem>

namespace mmm {

namespace {

/// flock() knows no time-out; a lock is asked for again at this interval.
constexpr std::chrono::milliseconds retry_pause{5};

} // namespace

Result<FileLock> FileLock::take(const std::string& path, Deadline deadline)
{
    std::error_code ignored; // open() reports what matters
    std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
    Fd file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (!file.valid()) {
        return system_error(cat("open the lock \"", path, "\""));
    }
    if (!wait_for(
            deadline, retry_pause, [&] { return ::flock(file.get(), LOCK_EX | LOCK_NB) == 0; })) {
        return Error{Errc::timeout, cat("another action holds the lock \"", path, "\"")};
    }
    return FileLock(std::move(file));
}

} // namespace mmm
