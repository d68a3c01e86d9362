// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides when a disk counts as failed. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::mond {

/// The status of a process that writes to a disk repeatedly.
struct DiskSigns {
    /// Identifies the write in progress; 0 between two writes.
    std::uint64_t waiting_in = 0;
    /// The errno with which all of the last writes failed; 0 if one succeeded.
    int error = 0;
};

/// True if the errno means that the disk or its file system accepts no more writes. False for a
/// lack of space, permissions or memory.
bool is_disk_error(int error_number);

class DiskJudge {
public:
    /// limit: how long one write may take. It is counted in calls of look(), one second apart.
    explicit DiskJudge(std::chrono::seconds limit)
        : limit_(limit)
    {
    }

    /// Call this once a second. Time in which this process did not run is not counted against the
    /// disk: a host that was paused sees all of that time at once. Returns the fault, such as "has
    /// taken nothing for 10 s".
    std::optional<std::string> look(const DiskSigns& signs);

private:
    std::chrono::seconds limit_;
    std::uint64_t waiting_in_ = 0;
    std::chrono::seconds waited_{};
};

} // namespace mmm::mond
