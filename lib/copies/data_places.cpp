// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/data_places.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/copies/file_moves.h"
#include "lib/copies/server_files.h"
#include "lib/copies/steps.h"
#include "lib/node/half_exchange.h"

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

/// MySQL looks for tables in no directory whose name begins with a dot.
constexpr std::string_view ours = ".mmm-";

bool is_data(std::string_view name)
{
    return !name.starts_with(ours);
}

/// A bind mount has the device number of what is around it: the kernel is asked.
bool is_root_of_file_system(const std::string& path)
{
    struct statx status {};

    return ::statx(AT_FDCWD, path.c_str(), AT_SYMLINK_NOFOLLOW, STATX_BASIC_STATS, &status) == 0 &&
           (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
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
    if (!places.inside) {
        return rename_file(places.datadir, places.outgoing);
    }
    return run_steps(
        {[&] { return make_directory(leaving(places)); },
         [&] { return move_entries(places.datadir, leaving(places), is_data); },
         [&] { return rename_file(leaving(places), places.outgoing); }});
}

Result<> fill_place(const DataPlaces& places, const std::string& data)
{
    if (!places.inside) {
        return rename_file(data, places.datadir);
    }
    return run_steps(
        {[&] { return move_entries(data, places.datadir, is_data); },
         [&] { return remove_tree(data); }});
}

void sync_directory(const std::string& path)
{
    const Fd opened(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    static_cast<void>(::fsync(opened.get()));
}

/// Goes on with either direction, by what is on the disk.
Result<> finish_exchange(const DataPlaces& places)
{
    const bool back = is_there(returning(frame_of(places)));
    const auto data = back ? returning(frame_of(places)) : entering(frame_of(places));
    auto done = run_steps(
        {[&] {
             if (is_there(places.outgoing)) {
                 return Result<>();
             }
             auto logs = back ? bring_logs_back(places.logs) : set_logs_aside(places.logs);
             return logs ? clear_place(places) : logs;
         },
         // First, since the data in its place is the end of an exchange.
         [&] { return back ? Result<>() : place_log_states(places.logs, data); },
         [&] { return fill_place(places, data); }});
    remove_if_empty(frame_of(places));
    sync_directory(places.datadir);
    sync_directory(fs::path(places.datadir).parent_path().string());
    return done;
}

Result<> keep_mode(const DataPlaces& places)
{
    struct stat status {};

    return ::stat(places.datadir.c_str(), &status) == 0 &&
                   ::chmod(places.incoming.c_str(), status.st_mode & 07777) == 0
               ? Result<>()
               : Result<>(system_error(cat("set the mode of \"", places.incoming, "\"")));
}

/// A MySQL server makes its certificates in its data directory, and operators put theirs there.
Result<> keep_certificates(const DataPlaces& places)
{
    std::error_code failed;
    for (fs::directory_iterator entry(places.datadir, failed);
         !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        const auto& path = entry->path();
        const auto target = fs::path(places.incoming) / path.filename();

        struct stat owner {};

        if (path.extension() != ".pem" || ::stat(path.c_str(), &owner) != 0) {
            continue;
        }
        fs::copy_file(path, target, fs::copy_options::overwrite_existing, failed);
        if (!failed && ::lchown(target.c_str(), owner.st_uid, owner.st_gid) != 0) {
            return system_error(cat("give \"", target.string(), "\" to its owner"));
        }
    }
    return failed ? Result<>(system_error("keep the host's certificates", failed.value()))
                  : Result<>();
}

Result<> begin_exchange(const DataPlaces& places)
{
    if (!is_there(places.incoming)) {
        return Error{Errc::conflict, cat("there is no new data in \"", places.incoming, "\"")};
    }
    if (is_there(places.outgoing)) {
        return Error{
            Errc::conflict,
            cat("older data is still in \"", places.outgoing, "\"; remove it first")};
    }
    auto kept =
        run_steps({[&] { return keep_certificates(places); }, [&] { return keep_mode(places); }});
    if (!kept) {
        return kept;
    }
    const Fd data(::open(places.incoming.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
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

} // namespace

Result<DataPlaces> places_of(const LocalServer& server)
{
    DataPlaces places;
    places.datadir = resolve_datadir(server.datadir);
    places.inside = is_root_of_file_system(places.datadir);
    const auto stem = places.inside ? stem_inside(places.datadir) : stem_beside(places.datadir);
    // MySQL finds the tables of a server whose own directory is hidden neither.
    places.incoming = cat(frame_at(stem), "/data");
    places.outgoing = cat(stem, "old");
    std::error_code failed;
    if (!fs::is_directory(places.datadir, failed) &&
        exchange_state(places) != Exchange::interrupted) {
        return Error{
            Errc::bad_on_this_host,
            cat("the data directory \"", server.datadir, "\" is no directory")};
    }
    const auto files = read_server_files(server);
    if (!files) {
        return files.error();
    }
    if (!files->data_elsewhere.empty()) {
        return Error{
            Errc::refused,
            cat("the server keeps parts of its data outside of ",
                server.datadir,
                " (",
                join(files->data_elsewhere, ", "),
                "): such data cannot be exchanged by renaming")};
    }
    places.logs = logs_elsewhere(*files);
    return places;
}

Exchange exchange_state(const DataPlaces& places)
{
    if (is_there(entering(frame_of(places))) || is_there(returning(frame_of(places)))) {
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
        if (auto begun = begin_exchange(places); !begun) {
            return begun;
        }
    }
    return finish_exchange(places);
}

Result<> exchange_back(const DataPlaces& places)
{
    return run_steps(
        {[&] {
             return exchange_state(places) == Exchange::interrupted
                        ? Result<>()
                        : rename_file(places.outgoing, returning(frame_of(places)));
         },
         [&] { return finish_exchange(places); },
         [&] { return remove_old_data(places); }});
}

Result<> remove_old_data(const DataPlaces& places)
{
    remove_if_empty(frame_of(places)); // left by an exchange that was killed at its end
    auto removed = remove_old_logs(places.logs);
    return removed ? remove_tree(places.outgoing) : removed;
}

Result<> empty_data(const DataPlaces& places)
{
    std::error_code failed;
    std::vector<fs::path> entries;
    for (fs::directory_iterator entry(places.datadir, failed);
         !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        // The host's own certificates go over to the new data.
        if (is_data(entry->path().filename().string()) && entry->path().extension() != ".pem") {
            entries.push_back(entry->path());
        }
    }
    for (const auto& entry : entries) {
        if (auto removed = remove_tree(entry.string()); !removed) {
            return removed;
        }
    }
    return failed ? Result<>(system_error(cat("read \"", places.datadir, "\""), failed.value()))
                  : Result<>();
}

Result<> remove_new_data(const DataPlaces& places)
{
    return remove_tree(frame_of(places));
}

} // namespace mmm::copies
