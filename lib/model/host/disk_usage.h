// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How much space is left for a server's data and logs, and when that is too little. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// With fewer free bytes a server waits for space, or ends.
constexpr std::uint64_t least_disk_space = std::uint64_t{1} << 20;

enum class DiskRoom { enough, low, full };

/// One file system.
struct DiskSpace {
    std::string directory = {}; ///< of the data if that is on this disk, otherwise of a log
    bool has_data = false;
    bool has_relay_log = false;
    std::string binary_log = {}; ///< its files without their numbers; empty if it is elsewhere
    std::uint64_t size = 0;      ///< in bytes, like `free`; both without what only root may use
    std::uint64_t free = 0;
    DiskRoom room = DiskRoom::enough;

    bool operator==(const DiskSpace&) const = default;
};

/// Low means less than a tenth, and less than 100 GiB. `disk.room` is the last judgement, which
/// improves only with a margin, so that files that come and go do not change it at each look.
DiskRoom judge_room(const DiskSpace& disk);

/// False if only the free space differs, and by little.
bool is_worth_telling(const std::vector<DiskSpace>& told, const std::vector<DiskSpace>& now);

/// One line for the attribute "disks".
std::string encode_disks(const std::vector<DiskSpace>& disks);

/// Leaves out what is damaged.
std::vector<DiskSpace> parse_disks(std::string_view text);

} // namespace mmm::model
