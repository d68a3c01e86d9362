// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/backup_times_file.h"

#include "lib/base/cat.h"
#include "lib/base/file_lock.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"

#include <array>
#include <utility>

namespace mmm::config {

namespace {

using BackupTime = std::optional<std::int64_t> model::BackupTimes::*;

constexpr std::array<std::pair<const char*, BackupTime>, 5> backup_time_names{{
    {"backed_up_at", &model::BackupTimes::backed_up_at},
    {"verified_at", &model::BackupTimes::verified_at},
    {"restorable_until", &model::BackupTimes::restorable_until},
    {"chain_checked_at", &model::BackupTimes::chain_checked_at},
    {"archiving_since", &model::BackupTimes::archiving_since},
}};

} // namespace

model::BackupTimes read_backup_times(const std::string& resource, const std::string& directory)
{
    const auto values = read_state_file(model::stored_path("mysql-R.backups", resource, directory));
    model::BackupTimes times;
    for (const auto& [name, time] : backup_time_names) {
        times.*time = known_number_of(values, name);
    }
    return times;
}

Result<> change_backup_times(
    const std::string& resource,
    const std::function<void(model::BackupTimes&)>& change,
    const std::string& directory)
{
    const auto path = model::stored_path("mysql-R.backups", resource, directory);
    const auto lock = FileLock::take(cat(path, ".lock"), Deadline::after(std::chrono::seconds(10)));
    RETURN_IF_ERROR(lock);
    auto times = read_backup_times(resource, directory);
    change(times);
    StateValues values;
    for (const auto& [name, time] : backup_time_names) {
        if (const auto& known = times.*time) {
            values[name] = cat(*known);
        }
    }
    return write_public_state_file(path, values, Lasting::durable);
}

} // namespace mmm::config
