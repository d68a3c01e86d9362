// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/backup_folder.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/copies/steps.h"

#include <algorithm>
#include <array>

namespace mmm::copies {

namespace {

using model::Backup;

/// In the folder of a backup that is being taken or removed, with the name of the host that does
/// it.
constexpr std::string_view unfinished = "unfinished";
/// The end of the name of such a folder of version 0.1.
constexpr std::string_view old_unfinished = ".part";
constexpr std::chrono::milliseconds lock_patience{1000};

/// Version 0.1 reads format 1, and takes no notice of what it does not know.
StateValues values_of(const Backup& backup)
{
    return {
        {"format", backup.data.is_encrypted ? "2" : "1"},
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
        {"compression", backup.data.compression},
        {"bytes", cat(backup.data.bytes)},
        {"sha256", backup.data.sha256},
        {"tables_bytes", cat(backup.inventory.bytes)},
        {"tables_sha256", backup.inventory.sha256},
        {"data_bytes", cat(backup.data_bytes)},
        {"taken_at", cat(backup.taken_at)},
        {"cluster", backup.cluster},
        {"own", backup.own.to_text()},
        {"data_mark", backup.data_mark},
        {"events", backup.events},
        {"users", join(backup.users, ",")},
        {"name", backup.name},
        {"sequence", cat(backup.sequence)},
        {"partial", encode_field(backup.partial)},
        // Set for a partial backup too, so that older versions do not take it for a whole one.
        {"quarantined", backup.is_apart ? "1" : "0"}};
}

/// Nothing for what is damaged, or of a later version of this program.
std::optional<Backup> backup_of(const std::string& name, std::string_view about)
{
    StateValues values;
    for (const auto& line : split(about, "\n")) {
        const auto equals = std::min(line.find('='), line.size());
        values[line.substr(0, equals)] = line.substr(std::min(equals + 1, line.size()));
    }
    const auto format = value_of(values, "format");
    // The last line: a file that is cut short has none.
    const auto way = model::parse_copy_way(value_of(values, "way"));
    auto position = model::Transactions::parse(value_of(values, "position"));
    auto own = model::Transactions::parse(value_of(values, "own"));
    if ((format != "1" && format != "2") || !way || !position || !own) {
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
    backup.data = {
        cat(name, "/data"),
        value_of(values, "compression"),
        format == "2",
        number("bytes"),
        value_of(values, "sha256")};
    if (values.contains("tables_sha256")) {
        backup.inventory = {
            cat(name, "/tables"),
            "",
            format == "2",
            number("tables_bytes"),
            value_of(values, "tables_sha256")};
    }
    backup.data_bytes = number("data_bytes");
    backup.taken_at = number_of(values, "taken_at");
    // A host with 0.7.0 writes the whole list if the cluster has several marks.
    const auto marks = value_of(values, "cluster");
    backup.cluster = marks.substr(0, marks.find(','));
    backup.data_mark = value_of(values, "data_mark");
    backup.own = std::move(*own);
    backup.is_apart = number("quarantined") != 0;
    backup.partial = decode_field(value_of(values, "partial"));
    backup.sequence = number_of(values, "sequence");
    backup.events = value_of(values, "events");
    backup.users = split(value_of(values, "users"), ",");
    backup.first_name = value_of(values, "name");
    return backup;
}

bool has_form_of_backup(std::string_view name)
{
    const auto form = backup_name(0);
    return std::ranges::equal(name, form, [](char one, char other) {
        return other == 'T' || other == 'Z' ? one == other : one >= '0' && one <= '9';
    });
}

bool was_renamed(const Backup& backup)
{
    if (!backup.first_name.empty()) {
        return backup.name != backup.first_name;
    }
    // begin_backup() adds a few seconds if a name is taken.
    constexpr std::int64_t leeway_seconds = 60;
    return !has_form_of_backup(backup.name) ||
           backup.name > backup_name(backup.taken_at + leeway_seconds);
}

Result<> add_backup(const Store& store, const std::string& name, BackupList& list)
{
    const auto path = cat(name, "/about");
    const auto about = store.read_text(path);
    RETURN_IF_ERROR(about);
    if (auto backup = backup_of(name, about->value_or(""))) {
        backup->is_renamed = was_renamed(*backup);
        list.backups.push_back(std::move(*backup));
    } else if (has_form_of_backup(name)) {
        const auto files = store.list(name).value_or({});
        if (*about || (contains(files, "data") && !contains(files, unfinished))) {
            list.damaged[name] = cat(
                store.where(path),
                *about ? " is damaged, or was written by a later version of mmm-ha" : " is gone");
        }
    }
    return {};
}

/// In a directory the lock says that nobody works on it; behind commands only this host is known.
Result<> remove_if_left(const Store& store, const std::string& name, const std::string& host)
{
    const bool is_directory = !store.settings().directory.empty();
    if (is_directory && name.ends_with(old_unfinished)) {
        return store.remove(name);
    }
    const auto files =
        has_form_of_backup(name) ? store.list(name).value_or({}) : std::vector<std::string>();
    if (!contains(files, unfinished) || contains(files, "about")) {
        return {};
    }
    const bool is_left =
        is_directory || store.read_text(cat(name, "/", unfinished)).value_or({}) == host;
    return is_left ? store.remove_folder(name, unfinished) : Result<>();
}

} // namespace

Result<BackupList> list_backups(const Store& store)
{
    const auto names = store.list("");
    if (!names) {
        return Error{
            Errc::bad_on_this_host, cat("no backups can be found: ", names.error().message)};
    }
    BackupList list;
    RETURN_IF_ERROR(for_each_step(*names, [&](const std::string& name) {
        // In a directory an operator may have given a backup another name.
        const bool may_be_one =
            store.settings().directory.empty()
                ? has_form_of_backup(name)
                : !name.ends_with(old_unfinished) && store.has(cat(name, "/data")).value_or(false);
        return may_be_one || has_form_of_backup(name) ? add_backup(store, name, list) : Result<>();
    }));
    std::ranges::sort(list.backups, model::is_older);
    return list;
}

Result<FileLock> lock_backups(const Store& store)
{
    const auto& directory = store.settings().directory;
    auto lock = FileLock::take(
        directory.empty() ? cat(model::runtime_directory, "/backup.lock")
                          : cat(directory, "/.lock"),
        Deadline::after(lock_patience));
    return lock || lock.error().code != Errc::timeout
               ? std::move(lock)
               : Error{Errc::conflict, cat("another backup to ", store.where(), " is under way")};
}

Result<std::string> begin_backup(const Store& store, const std::string& host)
{
    const auto names = store.list("");
    RETURN_IF_ERROR(names);
    RETURN_IF_ERROR(for_each_step(
        *names, [&](const std::string& name) { return remove_if_left(store, name, host); }));
    auto second = wall_clock();
    while (contains(*names, backup_name(second))) {
        ++second;
    }
    auto name = backup_name(second);
    RETURN_IF_ERROR(store.write_text(cat(name, "/", unfinished), host));
    return name;
}

Result<> complete_backup(const Store& store, const Backup& backup)
{
    std::string about;
    for (const auto& [name, value] : values_of(backup)) {
        about += cat(name, "=", value, "\n");
    }
    RETURN_IF_ERROR(store.write_text(cat(backup.name, "/about"), about));
    return store.remove(cat(backup.name, "/", unfinished));
}

Result<> remove_backup(const Store& store, const std::string& name)
{
    // Half a backup must look neither like one nor like one that is damaged.
    const auto about = cat(name, "/about");
    if (store.has(about).value_or(true)) {
        RETURN_IF_ERROR(store.write_text(cat(name, "/", unfinished), ""));
    }
    if (store.has(about).value_or(true)) {
        RETURN_IF_ERROR(store.remove(about));
    }
    return store.remove_folder(name, unfinished);
}

std::string backup_name(std::int64_t seconds_since_epoch)
{
    return format_time(seconds_since_epoch, "%Y%m%dT%H%M%SZ", ::gmtime_r);
}

} // namespace mmm::copies
