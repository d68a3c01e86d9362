// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/split_marks.h"

#include "lib/base/text.h"
#include "lib/tools/model/copies/archive_index.h"
#include "lib/tools/model/copies/backup_set.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

namespace {

/// Only the name records when a backup began: "20261218T030000Z".
std::int64_t start_of_backup(const Backup& backup)
{
    const std::string_view name = backup.first_name;
    if (name.size() != std::string_view("20261218T030000Z").size()) {
        return backup.taken_at;
    }
    const auto digits = [&](std::size_t at, std::size_t count) {
        return parse_number<int>(name.substr(at, count)).value_or(0);
    };
    const std::chrono::sys_days day = std::chrono::year(digits(0, 4)) / digits(4, 2) / digits(6, 2);
    const auto start = day + std::chrono::hours(digits(9, 2)) +
                       std::chrono::minutes(digits(11, 2)) + std::chrono::seconds(digits(13, 2));
    return start.time_since_epoch().count();
}

} // namespace

bool may_have_split_marks(const Backup& first_backup, const ArchiveIndex& archive)
{
    constexpr std::int64_t leeway_seconds = 600; // the hosts' clocks may differ
    return !first_backup.cluster.empty() && first_backup.cluster != archive.cluster &&
           !archive.pieces.empty() && archive.pieces.front().number == 1 &&
           std::abs(start_of_backup(first_backup) - archive.pieces.front().until) <= leeway_seconds;
}

std::vector<Backup> with_mark_of_archive(
    std::vector<Backup> backups, const ArchiveIndex& archive, const std::vector<std::string>& marks)
{
    for (auto& backup : backups) {
        if (contains(marks, archive.cluster) && contains(marks, backup.cluster)) {
            backup.cluster = archive.cluster;
        }
    }
    return backups;
}

} // namespace mmm::model
