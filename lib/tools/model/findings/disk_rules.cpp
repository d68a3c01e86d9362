// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Disks that are nearly full, or full. The hosts of a cluster write the same, so theirs fill
// together, and no failover helps.
#include "lib/tools/model/findings/rule.h"

#include <algorithm>

namespace mmm::model {

namespace {

std::string contents_of_disk(const DiskSpace& disk)
{
    std::vector<std::string> parts{
        disk.has_data ? "data" : "",
        disk.binary_log.empty() ? "" : "binary log",
        disk.has_relay_log ? "relay log" : ""};
    std::erase(parts, "");
    return join(parts, ", ");
}

/// PURGE needs a running server and some space. Files that are moved lose nothing.
std::string way_to_disk_space(const Host& host, const DiskSpace& disk)
{
    const auto start = cat("on ", host.name, ", enlarge the disk, or ");
    if (disk.binary_log.empty()) {
        return cat(start, "find what fills it: du -x ", disk.directory);
    }
    if (disk.room == DiskRoom::low && host.running && host.state != HostState::hard_offline) {
        return cat(
            start,
            "remove the binary logs that no replica and no backup still needs (SHOW BINARY LOGS, "
            "PURGE BINARY LOGS TO)");
    }
    return cat(
        start,
        "move the oldest binary logs (",
        disk.binary_log,
        ".NUMBER) to another disk, and leave a symbolic link for each; delete none by hand "
        "(docs/troubleshooting.md, \"A disk is full\")");
}

void check_disk_space(Review& at, const Host& host)
{
    for (const auto& disk : at.seen.disks_of(host)) {
        if (disk.room == DiskRoom::enough) {
            continue;
        }
        const bool is_full = disk.room == DiskRoom::full;
        at.add({host.name,
                formatted(
                    "the disk holding {} ({}) is {}: {} MiB ({}%) free",
                    disk.directory,
                    contents_of_disk(disk),
                    is_full ? "full" : "nearly full",
                    disk.free >> 20,
                    100 * disk.free / std::max<std::uint64_t>(disk.size, 1)),
                way_to_disk_space(host, disk)})
            .weight = is_full ? Weight::warning : Weight::advice;
    }
}

} // namespace

std::vector<Rule> disk_rules()
{
    return {
        {"disk_space",
         Weight::warning,
         check_disk_space,
         "A disk with the data, the binary log or the relay log has less than a tenth free, and "
         "less than 100 GiB"},
    };
}

} // namespace mmm::model
