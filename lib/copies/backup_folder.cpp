// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/backup_folder.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/state_file.h"
#include "lib/copies/compression.h"
#include "lib/copies/copy.h"
#include "lib/copies/file_moves.h"
#include "lib/copies/steps.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>

namespace mmm::copies {

namespace {

namespace fs = std::filesystem;
using model::Backup;

constexpr std::string_view unfinished = ".part";
constexpr std::string_view about_file = "/about";
constexpr std::chrono::milliseconds lock_patience{1000};

StateValues values_of(const Backup& backup)
{
    return {
        {"format", "1"},
        {"host", backup.host},
        {"server", backup.version},
        {"way", std::string(model::to_text(backup.way))},
        {"position", backup.position.transactions.to_text()},
        {"log", backup.position.own_log.file},
        {"log_position", cat(backup.position.own_log.position)},
        {"source_log", backup.position.source_log.file},
        {"source_log_position", cat(backup.position.source_log.position)},
        {"base", backup.base},
        {"lsn", backup.lsn},
        {"compression", backup.compression},
        {"bytes", cat(backup.bytes)},
        {"data_bytes", cat(backup.data_bytes)},
        {"taken_at", cat(backup.taken_at)},
        {"tables", cat(backup.tables)}};
}

/// Nothing for what is no backup, or one of a later version of this program.
std::optional<Backup> backup_of(const std::string& name, const StateValues& values)
{
    const auto way = model::parse_copy_way(value_of(values, "way"));
    auto position = model::Transactions::parse(value_of(values, "position"));
    if (value_of(values, "format") != "1" || !way || !position) {
        return std::nullopt;
    }
    const auto number = [&](const char* value) {
        return static_cast<std::uint64_t>(std::max<std::int64_t>(0, number_of(values, value)));
    };
    Backup backup;
    backup.name = name;
    backup.host = value_of(values, "host");
    backup.version = value_of(values, "server");
    backup.way = *way;
    backup.position = {
        std::move(*position),
        {value_of(values, "log"), number("log_position")},
        {value_of(values, "source_log"), number("source_log_position")}};
    backup.base = value_of(values, "base");
    backup.lsn = value_of(values, "lsn");
    backup.compression = value_of(values, "compression");
    backup.bytes = number("bytes");
    backup.data_bytes = number("data_bytes");
    backup.taken_at = number_of(values, "taken_at");
    backup.tables = number("tables");
    return backup;
}

Result<> sync_file(const std::string& path)
{
    const Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    return file.valid() && ::fsync(file.get()) == 0
               ? Result<>()
               : Result<>(system_error(cat("write \"", path, "\" to the disk")));
}

Result<> unpack_one(
    const LocalServer& server,
    const BackupFolder& folder,
    const Backup& backup,
    const std::string& directory,
    const Stopped& stopped)
{
    const auto path = cat(folder.path_of(backup.name), "/data");
    const Fd file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file.valid()) {
        return system_error(cat("read \"", path, "\""));
    }
    return read_compressed(backup.compression, file.get(), stopped, [&](int input) {
        return unpack_copy(server, backup.way, input, directory, stopped);
    });
}

} // namespace

std::string BackupFolder::path_of(const std::string& name) const
{
    return cat(path_, "/", name);
}

Result<std::vector<Backup>> BackupFolder::list() const
{
    std::error_code failed;
    std::vector<Backup> backups;
    for (fs::directory_iterator entry(path_, failed); !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        const auto name = entry->path().filename().string();
        if (name.ends_with(unfinished)) {
            continue;
        }
        auto backup = backup_of(name, read_state_file(cat(path_of(name), about_file)));
        if (backup) {
            backups.push_back(std::move(*backup));
        }
    }
    if (failed) {
        return Error{
            Errc::bad_on_this_host,
            cat("could not read the directory of backups \"", path_, "\": ", failed.message())};
    }
    std::ranges::sort(backups, {}, &Backup::name);
    return backups;
}

Result<FileLock> BackupFolder::lock() const
{
    std::error_code failed;
    fs::create_directories(path_, failed);
    if (failed) {
        return system_error(cat("make the directory \"", path_, "\""), failed.value());
    }
    auto lock = FileLock::take(cat(path_, "/.lock"), Deadline::after(lock_patience));
    return lock || lock.error().code != Errc::timeout
               ? std::move(lock)
               : Result<FileLock>(
                     Error{Errc::conflict, cat("another backup to \"", path_, "\" is under way")});
}

Result<std::string> BackupFolder::begin() const
{
    std::error_code failed;
    for (fs::directory_iterator entry(path_, failed); !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        if (entry->path().string().ends_with(unfinished)) {
            if (auto removed = remove_tree(entry->path().string()); !removed) {
                return std::move(removed).error();
            }
        }
    }
    auto path = path_of(cat(backup_name(std::time(nullptr)), unfinished));
    auto made = make_directory(path);
    return made ? Result<std::string>(std::move(path))
                : Result<std::string>(std::move(made).error());
}

Result<> BackupFolder::complete(const std::string& begun, const Backup& backup) const
{
    return run_steps(
        {[&] { return sync_file(cat(begun, "/data")); },
         [&] {
             return write_state_file(cat(begun, about_file), values_of(backup), Lasting::durable);
         },
         [&] { return rename_file(begun, path_of(backup.name)); },
         [&] { return sync_file(path_); }});
}

Result<> BackupFolder::remove(const std::string& name) const
{
    // Under another name first: half a backup must not look like one.
    const auto going = path_of(cat(name, unfinished));
    auto renamed = rename_file(path_of(name), going);
    return renamed ? remove_tree(going) : renamed;
}

std::string backup_name(std::int64_t seconds_since_epoch)
{
    const std::time_t time = seconds_since_epoch;
    std::tm parts{};
    std::array<char, 32> text{};
    ::gmtime_r(&time, &parts);
    return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%dT%H%M%SZ", &parts)};
}

namespace {

/// The tools leave the position of the full backup when they have applied an incremental one.
Result<> take_position(const std::string& increment, const std::string& directory)
{
    std::error_code failed;
    for (fs::directory_iterator entry(increment, failed);
         !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        const auto name = entry->path().filename().string();
        if (name.ends_with("_binlog_info") || name.ends_with("_slave_info")) {
            fs::copy_file(
                entry->path(),
                fs::path(directory) / name,
                fs::copy_options::overwrite_existing,
                failed);
        }
    }
    return failed ? Result<>(system_error("take over the backup's position", failed.value()))
                  : Result<>();
}

} // namespace

Result<> unpack_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const std::vector<Backup>& chain,
    const std::string& directory,
    const Stopped& stopped)
{
    std::vector<std::string> increments;
    for (std::size_t i = 0; i < chain.size(); ++i) {
        const auto place = i == 0 ? directory : cat(directory, "/.mmm-increment-", i);
        if (auto unpacked = unpack_one(server, folder, chain[i], place, stopped); !unpacked) {
            return unpacked;
        }
        if (i > 0) {
            increments.push_back(place);
        }
    }
    const auto way = chain.front().way;
    if (auto prepared = prepare_copy(server, way, directory, stopped, increments); !prepared) {
        return prepared;
    }
    if (!increments.empty()) {
        auto taken = take_position(increments.back(), directory);
        taken = taken ? note_position(directory, chain.back().position) : taken;
        if (!taken) {
            return taken;
        }
    }
    for (const auto& increment : increments) {
        if (auto removed = remove_tree(increment); !removed) {
            return removed;
        }
    }
    return {};
}

} // namespace mmm::copies
