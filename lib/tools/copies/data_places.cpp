// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/data_places.h"

#include "lib/base/cat.h"
#include "lib/base/confinement.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/node/half_exchange.h"
#include "lib/tools/copies/data_mounts.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/host_files.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/table_inventory.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <vector>

namespace mmm::copies {

namespace {

namespace fs = std::filesystem;

std::vector<config::DataHome> homes_outside(const DataPlaces& places)
{
    auto homes = places.homes;
    std::erase_if(homes, [](const auto& home) { return !home.directory.starts_with('/'); });
    return homes;
}

/// The mounts and the homes that have a part of the old data and of the new in themselves.
std::vector<std::string> directories_with_parts(const DataPlaces& places)
{
    std::vector<std::string> directories;
    for (const auto& name : places.mounts) {
        directories.push_back(cat(places.datadir, "/", name));
    }
    for (const auto& home : homes_outside(places)) {
        directories.push_back(home.directory);
    }
    return directories;
}

template<typename Step>
Result<> for_each_part(const DataPlaces& places, const Step& step)
{
    return for_each_step(directories_with_parts(places), step);
}

/// Around the new data, and around what else is made for it.
std::string frame_of(const DataPlaces& places)
{
    return fs::path(places.incoming).parent_path().string();
}

/// The old data on its way out, entry by entry.
std::string leaving(const DataPlaces& places)
{
    return cat(places.outgoing, ".leaving");
}

/// The root of a file system keeps owner and mode of its own.
Result<> clear_place(const DataPlaces& places)
{
    RETURN_IF_ERROR(for_each_step(homes_outside(places), clear_home));
    if (!places.inside) {
        return rename_file(places.datadir, places.outgoing);
    }
    const auto can_move = [&](std::string_view name) {
        return is_data(name) && !contains(places.mounts, name);
    };
    RETURN_IF_ERROR(for_each_step(places.mounts, [&](const std::string& name) {
        return clear_mount(cat(places.datadir, "/", name));
    }));
    RETURN_IF_ERROR(make_directory(leaving(places)));
    RETURN_IF_ERROR(move_entries(places.datadir, leaving(places), can_move));
    return rename_file(leaving(places), places.outgoing);
}

Result<> fill_place(const DataPlaces& places, const std::string& data)
{
    RETURN_IF_ERROR(for_each_part(places, fill_mount));
    if (!places.inside) {
        return rename_file(data, places.datadir);
    }
    RETURN_IF_ERROR(move_entries(data, places.datadir, is_data));
    return remove_tree(data);
}

/// Goes on by what is on the disk.
Result<> finish_exchange(const DataPlaces& places)
{
    const auto data = entering(frame_of(places));
    auto done = run_steps(
        {[&] {
             if (is_there(places.outgoing)) {
                 return Result<>();
             }
             auto logs = set_logs_aside(places.logs);
             return logs ? clear_place(places) : logs;
         },
         // First, since the data in its place is the end of an exchange.
         [&] { return place_log_states(places.logs, data); },
         [&] { return fill_place(places, data); }});
    remove_if_empty(frame_of(places));
    static_cast<void>(for_each_part(places, sync_file));
    static_cast<void>(sync_file(places.datadir));
    static_cast<void>(sync_file(fs::path(places.datadir).parent_path()));
    return done;
}

Result<> keep_mode(const DataPlaces& places)
{
    struct stat status{};

    return ::stat(places.datadir.c_str(), &status) == 0 &&
                   ::fchmod(
                       open_guarded(places.incoming, O_RDONLY).get(), status.st_mode & 07777) == 0
               ? Result<>()
               : Result<>(system_error(cat("set the mode of \"", places.incoming, "\"")));
}

/// The files of tables with a DATA DIRECTORY, which would be in the way of new ones of their names.
/// The server's account has named them, so only what is that account's goes.
Result<> remove_tables_elsewhere(const std::string& data, const std::string& in_use)
{
    const auto needed = read_inventory(in_use).value_or({}).elsewhere;
    return for_each_step(read_inventory(data).value_or({}).elsewhere, [&](const auto& table) {
        const auto entry = entry_at(table.second);

        struct stat schema{};

        struct stat file{};

        const bool goes =
            !needed.contains(table.first) &&
            ::stat(fs::path(cat(data, "/", table.first)).parent_path().c_str(), &schema) == 0 &&
            ::fstatat(entry.directory.get(), entry.name.c_str(), &file, AT_SYMLINK_NOFOLLOW) == 0 &&
            S_ISREG(file.st_mode) && file.st_uid == schema.st_uid && file.st_uid != 0;
        return !goes || ::unlinkat(entry.directory.get(), entry.name.c_str(), 0) == 0
                   ? Result<>()
                   : system_error(cat("remove \"", table.second, "\""));
    });
}

/// `folder` is in the data directory, and ends with a slash unless it is empty.
Result<> empty_folder(const DataPlaces& places, const std::string& folder)
{
    const auto names = names_in(cat(places.datadir, "/", folder));
    RETURN_IF_ERROR(names);
    return for_each_step(*names, [&](const std::string& name) {
        const auto inner = cat(folder, name);
        const auto path = cat(places.datadir, "/", inner);
        const bool has_key = std::ranges::any_of(
            places.keys, [&](const std::string& key) { return key.starts_with(cat(inner, "/")); });
        if (has_key || contains(places.mounts, inner)) {
            return empty_folder(places, cat(inner, "/"));
        }
        std::error_code failed;
        const bool stays =
            !is_data(name) || contains(places.keys, inner) ||
            (folder.empty() && model::belongs_to_host(name) && !fs::is_directory(path, failed));
        return stays ? Result<>() : remove_tree(path);
    });
}

std::vector<std::string> folders_inside(const ServerFiles& files)
{
    std::vector<std::string> folders{files.temporary_directory};
    for (const auto& log :
         {files.binary_log, files.relay_log, files.binary_index, files.relay_index}) {
        folders.push_back(fs::path(log).parent_path());
    }
    std::erase_if(folders, [](const std::string& folder) {
        return folder.empty() || folder.starts_with('/') || folder.starts_with("..");
    });
    return folders;
}

Result<> begin_exchange(const DataPlaces& places)
{
    if (!is_there(places.incoming)) {
        return Error{
            Errc::conflict,
            cat("could not replace the data directory: there is no new data in \"",
                places.incoming,
                "\"; repeat the restore or clone")};
    }
    if (is_there(places.outgoing)) {
        return Error{
            Errc::conflict,
            cat("older data is still in \"", places.outgoing, "\"; remove it first")};
    }
    const auto make_folder = [&](const std::string& folder) {
        return make_directories_in(places.incoming, folder);
    };
    const auto bring_part = [&](const std::string& name) {
        return bring_part_to_mount(cat(places.incoming, "/", name), cat(places.datadir, "/", name));
    };
    auto folders = places.folders;
    std::erase_if(
        folders, [&](const std::string& folder) { return contains(places.mounts, folder); });
    RETURN_IF_ERROR(remove_tree(note_of_new_data(places)));
    RETURN_IF_ERROR(keep_host_files(places.datadir, places.incoming));
    RETURN_IF_ERROR(keep_mode(places));
    RETURN_IF_ERROR(label_like(places.datadir, places.incoming));
    RETURN_IF_ERROR(for_each_step(folders, make_folder));
    RETURN_IF_ERROR(for_each_step(places.homes, [&](const config::DataHome& home) {
        return bring_files_home(home, places.incoming);
    }));
    RETURN_IF_ERROR(for_each_step(places.mounts, bring_part));
    const auto data = open_guarded(places.incoming, O_RDONLY | O_DIRECTORY);
    if (::syncfs(data.get()) != 0) {
        return system_error("write the new data to the disk");
    }
    return rename_file(places.incoming, entering(frame_of(places)));
}

LogBases logs_elsewhere(const ServerFiles& files)
{
    LogBases logs;
    for (const auto& log :
         {files.binary_log, files.relay_log, files.binary_index, files.relay_index}) {
        const bool goes_with_another = std::ranges::any_of(logs, [&](const std::string& other) {
            return cat(log, ".").starts_with(cat(other, "."));
        });
        if (log.starts_with('/') && !goes_with_another) {
            logs.push_back(log);
        }
    }
    return logs;
}

/// The data directory's own part comes last.
std::vector<std::string> parts_of_old_data(const DataPlaces& places)
{
    auto parts = places_of_old_logs(places.logs);
    for (const auto& directory : directories_with_parts(places)) {
        parts.push_back(old_part_of(directory));
    }
    parts.push_back(places.outgoing);
    return parts;
}

std::string kept_place_of(const std::string& part)
{
    return cat(part, "-kept");
}

} // namespace

Result<DataPlaces> places_of(const LocalServer& server)
{
    DataPlaces places;
    places.datadir = resolve_datadir(server.datadir);
    auto mounts = mounts_below(places.datadir);
    RETURN_IF_ERROR(mounts);
    places.mounts = std::move(*mounts);
    places.inside = is_mount(places.datadir) || !places.mounts.empty();
    const auto stem = places.inside ? stem_inside(places.datadir) : stem_beside(places.datadir);
    // MySQL finds the tables of a server whose own directory is hidden neither.
    places.incoming = cat(frame_at(stem), "/data");
    places.outgoing = cat(stem, "old");
    std::error_code failed;
    if (!fs::is_directory(places.datadir, failed) &&
        exchange_state(places) != Exchange::interrupted) {
        return Error{
            Errc::bad_on_this_host,
            cat("the data directory \"", server.datadir, "\" is not a directory")};
    }
    const auto files = read_server_files(server);
    RETURN_IF_ERROR(files);
    if (!files->data_elsewhere.empty()) {
        return Error{Errc::refused, model::why_no_copy(files->data_elsewhere, server.datadir)};
    }
    places.homes = files->homes;
    for (const auto& home : homes_outside(places)) {
        if (!fs::is_directory(home.directory, failed)) {
            return Error{
                Errc::bad_on_this_host,
                cat("my.cnf puts InnoDB's or Aria's files into \"",
                    home.directory,
                    "\", which is not a directory; create it for the server's account")};
        }
    }
    places.logs = logs_elsewhere(*files);
    places.folders = folders_inside(*files);
    places.keys = files_needed_to_start(server).value_or({});
    return places;
}

Exchange exchange_state(const DataPlaces& places)
{
    if (is_there(entering(frame_of(places)))) {
        return Exchange::interrupted;
    }
    if (is_there(places.incoming)) {
        return Exchange::incoming;
    }
    return is_there(places.outgoing) ? Exchange::done : Exchange::none;
}

Result<> exchange_data(const DataPlaces& places)
{
    if (exchange_state(places) != Exchange::interrupted) {
        RETURN_IF_ERROR(begin_exchange(places));
    }
    return finish_exchange(places);
}

Result<> check_no_old_data(const DataPlaces& places)
{
    if (!is_there(places.outgoing)) {
        return {};
    }
    return Error{
        Errc::conflict,
        cat("an earlier restore or clone left old data in \"",
            places.outgoing,
            "\"; if that data is not needed any more, remove it: mmm_restore --remove-old")};
}

Result<> remove_old_data(const DataPlaces& places)
{
    remove_if_empty(frame_of(places)); // left by an exchange that was killed at its end
    return run_steps(
        {[&] { return remove_old_logs(places.logs); },
         [&] { return remove_tables_elsewhere(places.outgoing, places.datadir); },
         [&] {
             return for_each_part(
                 places, [](auto mount) { return remove_tree(old_part_of(mount)); });
         },
         [&] { return remove_tree(places.outgoing); }});
}

std::string place_of_kept_data(const DataPlaces& places)
{
    return kept_place_of(places.outgoing);
}

Result<> keep_old_data(const DataPlaces& places)
{
    auto parts = parts_of_old_data(places);
    std::erase_if(parts, [](const std::string& part) { return !is_there(part); });
    int number = 1;
    const auto folder_of = [&](const std::string& part) {
        return cat(kept_place_of(part), "/", number);
    };
    while (std::ranges::any_of(parts, is_there, folder_of)) {
        ++number;
    }
    return for_each_step(parts, [&](const std::string& part) -> Result<> {
        RETURN_IF_ERROR(make_directory(kept_place_of(part)));
        return rename_file(part, folder_of(part));
    });
}

std::uint64_t bytes_of_kept_data(const DataPlaces& places)
{
    std::uint64_t bytes = 0;
    for (const auto& part : parts_of_old_data(places)) {
        std::error_code failed;
        for (fs::recursive_directory_iterator entry(kept_place_of(part), failed), end;
             !failed && entry != end;
             entry.increment(failed)) {
            std::error_code no_file;
            const auto size = entry->file_size(no_file);
            bytes += no_file ? 0 : size;
        }
    }
    return bytes;
}

Result<> remove_kept_data(const DataPlaces& places)
{
    const auto kept = place_of_kept_data(places);
    RETURN_IF_ERROR(for_each_step(names_in(kept).value_or({}), [&](const std::string& number) {
        return remove_tables_elsewhere(cat(kept, "/", number), places.datadir);
    }));
    return for_each_step(parts_of_old_data(places), [](const std::string& part) {
        return remove_tree(kept_place_of(part));
    });
}

Result<> empty_data(const DataPlaces& places)
{
    RETURN_IF_ERROR(remove_tables_elsewhere(places.datadir, places.incoming));
    for (const auto& home : homes_outside(places)) {
        RETURN_IF_ERROR(for_each_step(files_of_home(home, home.directory), [&](const auto& name) {
            return remove_tree(cat(home.directory, "/", name));
        }));
    }
    return empty_folder(places, "");
}

std::string note_of_new_data(const DataPlaces& places)
{
    return cat(frame_of(places), "/received");
}

Result<> remove_new_data(const DataPlaces& places)
{
    RETURN_IF_ERROR(remove_tree(note_of_new_data(places)));
    // Once an exchange has begun, what is on the mounts is a part of the data.
    if (exchange_state(places) != Exchange::interrupted) {
        RETURN_IF_ERROR(
            for_each_part(places, [](auto mount) { return remove_tree(new_part_of(mount)); }));
    }
    return remove_tree(frame_of(places));
}

} // namespace mmm::copies
