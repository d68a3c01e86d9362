// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/restored_data.h"

#include "lib/base/cat.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/finish_copy.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/copies/pace.h"
#include "lib/tools/copies/packed_clone.h"
#include "lib/tools/copies/replay.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/stored_stream.h"
#include "lib/tools/copies/table_inventory.h"
#include "lib/tools/model/copies/split_marks.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

/// When the backup tools apply an incremental backup, they delete the files in the data directory
/// and in its subdirectories, which they take for databases. They go no deeper, so the logs and the
/// incremental backups wait in subdirectories of this folder.
constexpr std::string_view waiting_folder = ".mmm-waiting";

std::string spool_folder(const std::string& directory)
{
    return cat(directory, "/", waiting_folder, "/logs");
}

/// The tools leave the position of the full backup when they have applied an incremental one.
Result<> take_position(const std::string& increment, const std::string& directory)
{
    return move_entries(increment, directory, [](std::string_view name) {
        return name.ends_with("_binlog_info") || name.ends_with("_slave_info");
    });
}

} // namespace

Restoration::Restoration(LocalServer server, Store store, RestoreOrder order)
    : server_(std::move(server))
    , store_(std::move(store))
    , order_(std::move(order))
{
}

Result<Restoration>
Restoration::plan(const LocalServer& server, const Store& store, RestoreOrder order)
{
    Restoration made(server, store, std::move(order));
    const auto is_there_whole = [&](const model::Backup& backup) {
        return check_stored(store, backup.data);
    };
    RETURN_IF_ERROR(made.choose());
    RETURN_IF_ERROR(made.check_host());
    RETURN_IF_ERROR(for_each_step(made.plan_.chain, is_there_whole));
    return made;
}

Result<> Restoration::choose()
{
    const auto& wish = order_.wish;
    const auto list = list_backups(store_);
    RETURN_IF_ERROR(list);
    const bool has_end = wish.end.is_given();
    const bool reads_archive = order_.logs.empty() && (has_end || wish.backup.empty());
    const auto archive =
        reads_archive ? read_archive(store_, {model::Landmarks(list->backups, wish.end.time)})
                      : Archive();
    const auto logs = order_.logs.empty() ? std::vector<std::string>() : logs_in(order_.logs);
    RETURN_IF_ERROR(archive);
    RETURN_IF_ERROR(logs);
    logs_ = *logs;
    for (const auto& [name, damage] : list->damaged) {
        warnings_.push_back(damage);
    }
    if (!archive->damage.empty()) {
        warnings_.push_back(archive->damage);
    }
    const auto backups = model::with_mark_of_archive(list->backups, archive->index, order_.marks);
    auto plan = logs_.empty() ? model::plan_restore(backups, archive->index, wish, local_time_text)
                              : model::plan_restore_with_logs(backups, wish);
    if (!plan) {
        warnings_.push_back(plan.error().message);
        return Error{plan.error().code, join(warnings_, "; ")};
    }
    plan_ = std::move(*plan);
    pages_ = archive->pages;
    for (const auto& each : list->backups) {
        highest_billion_ = std::max(highest_billion_, each.position.transactions.highest_billion());
    }
    // A backup can be restored without its archive, even if that is damaged.
    const auto known = reads_archive
                           ? archive->index
                           : read_archive_head(store_).value_or({}).value_or(model::ArchiveIndex{});
    for (const auto& piece : known.pieces) {
        highest_billion_ = std::max(highest_billion_, piece.after.highest_billion());
    }
    if (!backup().partial.empty()) {
        warnings_.push_back(
            cat(backup().name,
                " is partial, and may lack data. ",
                backup().host,
                ": ",
                backup().partial));
    }
    // With logs an older backup leads to the same data; without, it does not.
    const auto later = list->damaged.upper_bound(
        backup().is_renamed ? backup_name(backup().taken_at) : backup().name);
    if (later != list->damaged.end() && wish.backup.empty() && !has_end && plan_.pieces.empty()) {
        return Error{
            Errc::malformed_input,
            cat(later->second,
                "; to restore an older backup instead, without the later changes, add --version ",
                backup().name)};
    }
    return {};
}

Result<> Restoration::check_host() const
{
    const auto& taken = backup();
    const auto version = installed_version(server_.binary);
    RETURN_IF_ERROR(version);
    const auto obstacle = model::copy_obstacle(
        {.host = cat("the backup ", taken.name), .version = taken.version},
        model::CopyWay::files,
        *version);
    if (!obstacle.empty()) {
        return Error{Errc::refused, obstacle};
    }
    if (!logs_.empty() && !model::version_has(taken.version, model::Capability::online_filters)) {
        return Error{Errc::unsupported, "replaying binary logs needs MySQL 5.7 or later"};
    }
    const auto tool = has_tool(taken.way) ? find_backup_tool(server_, taken.way) : BackupTool();
    RETURN_IF_ERROR(tool);
    return {};
}

Result<RestorePlace> Restoration::place_among(const DataPlaces& places, bool discards) const
{
    std::error_code failed;
    const auto kept =
        std::filesystem::weakly_canonical(store_.settings().directory, failed).string();
    if (!kept.empty() && !within_datadir(kept, places.datadir).starts_with('/')) {
        return Error{
            Errc::refused,
            cat("the backups are in ",
                places.datadir,
                ", and would be removed with the old data; move them away")};
    }
    const RestorePlace place{
        places.incoming,
        discards ? "free some disk space" : "mmm_restore --discard removes the old data first",
        discards ? bytes_in_directory(places.datadir) : 0};
    auto cleared = place; // what an earlier restore or clone has left goes first
    cleared.freed += bytes_in_directory(places.incoming);
    RETURN_IF_ERROR(check_space(cleared));
    return place;
}

std::uint64_t Restoration::stored_bytes() const
{
    std::uint64_t bytes = 0;
    for (const auto& each : plan_.chain) {
        bytes += each.data.bytes;
    }
    return bytes;
}

std::uint64_t Restoration::stored_log_bytes() const
{
    std::uint64_t bytes = 0;
    for (const auto& planned : plan_.pieces) {
        bytes += planned.piece.file.bytes;
    }
    for (const auto& log : logs_) {
        std::error_code gone;
        const auto size = std::filesystem::file_size(log, gone);
        bytes += gone ? 0 : size;
    }
    return bytes;
}

Result<> Restoration::check_space(const RestorePlace& place) const
{
    // Of loose logs, and up to a GTID, only a part may be needed.
    const bool takes_all =
        logs_.empty() && !order_.wish.end.transactions && !order_.wish.end.before;
    return check_room(place, takes_all ? stored_log_bytes() : 0);
}

Result<> Restoration::check_room(const RestorePlace& place, std::uint64_t logs) const
{
    // Incremental backups are unpacked beside the full one.
    const auto increments = stored_bytes() - plan_.chain.front().data.bytes;
    const auto data = model::room_for_copy(backup().data_bytes + increments);
    // Logs are gathered while the old data is still there, and its server needs some space too.
    const auto reserve = plan_.pieces.empty() && logs_.empty() ? 0 : model::room_for_copy(0);
    const auto needed = logs + std::max(data - std::min(data, place.freed), reserve);
    const auto free = free_bytes(place.directory);
    if (!order_.checks_space || free >= needed) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("not enough disk space for ",
            place.directory,
            ": the restored data needs ",
            model::size_text(needed),
            place.freed == 0 ? "" : " more than is removed for it",
            ", and ",
            model::size_text(free),
            " are free; ",
            place.advice,
            ". If the data takes less room than its size says (compression), add "
            "--skip-space-check")};
}

std::string Restoration::logs_text() const
{
    if (!logs_.empty()) {
        return cat("and the ", logs_.size(), " binary logs in ", order_.logs);
    }
    std::uint64_t pieces = 0;
    for (const auto& planned : plan_.pieces) {
        pieces += planned.piece.count;
    }
    return pieces == 0 ? "" : cat("and ", pieces, " archived pieces of the binary log");
}

Result<> Restoration::gather_logs(const RestorePlace& place, const Tell& tell)
{
    RETURN_IF_ERROR(check_space(place));
    const auto& directory = place.directory;
    const auto folder = spool_folder(directory);
    const std::array folders{directory, cat(directory, "/", waiting_folder), folder};
    RETURN_IF_ERROR(for_each_step(
        folders, [&](const std::string& path) { return make_directory_of(server_.user, path); }));
    const auto on_bytes = progress_lines(tell, "reading the logs", stored_log_bytes());
    const auto watch = [&](std::uint64_t bytes) {
        on_bytes(bytes);
        auto room = check_room(place, 0);
        return room ? room : std::move(room).error().during("with the logs unpacked so far");
    };
    const auto& end = order_.wish.end;
    auto spool = logs_.empty() ? spool_archive(store_, pages_, plan_, end, folder, watch)
                               : spool_logs(logs_, backup(), end, folder, store_.stopped(), watch);
    spool_ = spool.value_or({});
    RETURN_IF_ERROR(spool);
    return {};
}

Result<> Restoration::read_backup(const Tell& tell) const
{
    const auto on_bytes = progress_lines(tell, "reading", stored_bytes());
    return for_each_step(plan_.chain, [&](const model::Backup& each) {
        return read_stored(
            store_,
            each.data,
            [&](int input) {
                return read_to_end(
                    input, store_.stopped(), [](std::string_view) { return Result<>(); });
            },
            on_bytes);
    });
}

Result<> Restoration::unpack(const std::string& directory, const Tell& tell) const
{
    const auto on_bytes = progress_lines(tell, "unpacking", stored_bytes());
    const auto& stopped = store_.stopped();
    std::vector<std::string> increments;
    const auto unpack_one = [&](const model::Backup& each) {
        if (each.is_incremental()) {
            increments.push_back(cat(waiting_folder, "/increment-", increments.size() + 1));
        }
        const auto place =
            each.is_incremental() ? cat(directory, "/", increments.back()) : directory;
        return read_stored(
            store_,
            each.data,
            [&](int input) { return unpack_copy(server_, each.way, input, place, stopped); },
            on_bytes);
    };
    auto done = run_steps(
        {[&] { return for_each_step(plan_.chain, unpack_one); },
         [&] { return prepare_copy(server_, backup().way, directory, stopped, increments); }});
    if (!done || increments.empty()) {
        return done;
    }
    return run_steps(
        {[&] { return take_position(cat(directory, "/", increments.back()), directory); },
         [&] { return note_position(directory, backup().position); },
         [&] {
             return for_each_step(increments, [&](const std::string& name) {
                 return remove_tree(cat(directory, "/", name));
             });
         }});
}

Result<> Restoration::compare_tables(const std::string& directory) const
{
    if (backup().inventory.name.empty()) {
        const bool may_lack =
            backup().way == model::CopyWay::mysql_clone && !order_.allows_empty_tables;
        auto whole = may_lack ? check_clone_is_whole(directory) : Result<>();
        return whole ? whole
                     : Error{
                           whole.error().code,
                           cat(whole.error().message,
                               "; --allow-empty-tables restores all other tables")};
    }
    std::string text;
    const auto read = read_stored(store_, backup().inventory, [&](int input) {
        return read_to_end(input, store_.stopped(), [&](std::string_view bytes) {
            text += bytes;
            return Result<>();
        });
    });
    const auto files = split(text, "\n");
    RETURN_IF_ERROR(read);
    return compare_with_source({files.begin(), files.end()}, directory);
}

/// The data of a replica may have a few transactions more than the copying tool was told.
Result<> Restoration::leave_out(const model::Transactions& had, const std::string& directory)
{
    const auto& told = backup().position.transactions;
    const bool has_end = order_.wish.end.is_given();
    if (!had.covers(told.of_writers()) || (has_end && !spool_.end.covers(had.of_writers()))) {
        return Error{
            Errc::tool_failed,
            cat("the data of ",
                backup().name,
                " ends at ",
                had.to_text(),
                ", but the backup's metadata says ",
                told.to_text(),
                "; name an older backup with --version")};
    }
    if (told.covers(had)) {
        return {};
    }
    const auto folder = cat(spool_folder(directory), "/again");
    const auto made = make_directory_of(server_.user, folder);
    auto again = made ? spool_again(spool_, had, folder) : made.error();
    spool_ = again.value_or({});
    RETURN_IF_ERROR(again);
    return {};
}

Result<RestoredData> Restoration::make_data(
    const std::string& directory,
    const std::optional<model::Transactions>& at_writer,
    const Tell& tell)
{
    tell(cat("unpacking ", backup().name));
    RETURN_IF_ERROR(run_steps(
        {[&] { return unpack(directory, tell); }, [&] { return compare_tables(directory); }}));
    tell("checking the data");
    const bool goes_on = spool_.transactions > 0;
    auto position = finish_copy(
        server_, backup().way, directory, goes_on ? std::nullopt : at_writer, store_.stopped());
    auto done = position ? leave_out(position->transactions, directory) : position.error();
    if (done && spool_.transactions > 0) {
        tell(cat("replaying ", spool_.transactions, " transactions"));
        const auto end = replay_logs(server_, directory, spool_, at_writer, store_.stopped(), tell);
        position->transactions = end.value_or({});
        done = end ? note_position(directory, *position) : end.error();
    }
    RETURN_IF_ERROR(done);
    RETURN_IF_ERROR(remove_tree(cat(directory, "/", waiting_folder)));
    return RestoredData{
        std::move(*position), spool_.transactions, spool_.last_time, spool_.last_piece};
}

Result<TableCheck> prove_backup(
    const LocalServer& server,
    Restoration& restoration,
    const RestorePlace& place,
    const Stopped& stopped,
    const Tell& tell)
{
    const auto& directory = place.directory;
    const auto check = [&]() -> Result<TableCheck> {
        RETURN_IF_ERROR(remove_tree(directory));
        RETURN_IF_ERROR(restoration.gather_logs(place, tell));
        const auto data = restoration.make_data(directory, {}, tell);
        RETURN_IF_ERROR(data);
        tell("reading all rows");
        const auto scratch = ScratchServer::start_with_engines(server, directory, stopped);
        RETURN_IF_ERROR(scratch);
        return check_tables(*scratch, CheckDepth::all_rows, stopped);
    };
    auto checked = check();
    const auto removed = remove_tree(directory);
    return checked && !removed ? removed.error() : std::move(checked);
}

} // namespace mmm::copies
