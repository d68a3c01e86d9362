// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/disk_usage.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

/// A tenth of a very large disk lasts for too long to be worth a warning.
constexpr std::uint64_t ample_disk_space = std::uint64_t{100} << 30;
/// A server that ends frees its temporary files, and needs them again to start.
constexpr std::uint64_t space_to_restart = std::uint64_t{32} << 20;
/// In the order of DiskRoom.
constexpr std::array<std::string_view, 3> room_words{"enough", "low", "full"};

/// The first field begins the next disk.
void list_disk_fields(auto& table, auto& disk)
{
    const FieldFormat text{encode_field, decode_field};
    table.field("directory", disk.directory, text);
    table.field_if_set("data", disk.has_data);
    table.field_if_set("relay_log", disk.has_relay_log);
    table.field_if_set("binary_log", disk.binary_log, text);
    table.required_field("size", disk.size);
    table.required_field("free", disk.free);
    table.field("room", disk.room, as_words<DiskRoom>(room_words));
}

} // namespace

DiskRoom judge_room(const DiskSpace& disk)
{
    const auto limit = std::min(disk.size / 10, ample_disk_space);
    const auto margin = disk.room == DiskRoom::enough ? 0 : limit / 5;
    if (disk.free < least_disk_space) {
        return DiskRoom::full;
    }
    if (disk.free >= limit + margin) {
        return DiskRoom::enough;
    }
    return disk.room == DiskRoom::full && disk.free < space_to_restart ? DiskRoom::full
                                                                       : DiskRoom::low;
}

bool is_worth_telling(const std::vector<DiskSpace>& told, const std::vector<DiskSpace>& now)
{
    return !std::ranges::equal(told, now, [](const DiskSpace& before, DiskSpace disk) {
        const auto change = std::max(before.free, disk.free) - std::min(before.free, disk.free);
        // Some file systems share their space with others, so that their size changes too.
        disk.size = before.size;
        disk.free = before.free;
        return disk == before && change < std::max(before.free / 100, least_disk_space);
    });
}

std::string encode_disks(const std::vector<DiskSpace>& disks)
{
    std::vector<std::string> lines;
    for (const auto& disk : disks) {
        FieldWriter writer;
        list_disk_fields(writer, disk);
        lines.push_back(writer.line());
    }
    return join(lines, ";");
}

std::vector<DiskSpace> parse_disks(std::string_view text)
{
    std::vector<DiskSpace> disks;
    while (!text.empty()) {
        const auto line = text.substr(0, text.find(";directory="));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        FieldReader reader(line);
        DiskSpace disk;
        list_disk_fields(reader, disk);
        if (reader.damaged().empty()) {
            disks.push_back(std::move(disk));
        }
    }
    return disks;
}

} // namespace mmm::model
