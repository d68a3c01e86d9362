// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/take_backup.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/random_word.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/log_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/pace.h"
#include "lib/tools/copies/stored_stream.h"
#include "lib/tools/copies/table_inventory.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>
#include <limits>

namespace mmm::copies {

namespace {

using model::Backup;
using model::size_text;

constexpr std::chrono::milliseconds observe_limit{60000};
constexpr int most_backup_tries = 3;

Result<> check_room(
    const LocalServer& server, const Store& store, const BackupPlan& plan, const BackupWish& wish)
{
    const auto refusal = [&](const std::string& place, std::string_view advice) {
        return Error{
            Errc::refused,
            cat("the data has ",
                size_text(plan.source.bytes),
                ", and ",
                place,
                " has disk space for only ",
                size_text(free_bytes(place)),
                "; ",
                advice)};
    };
    if (!has_tool(plan.choice.way) &&
        free_bytes(server.datadir) < model::room_for_copy(plan.source.bytes)) {
        return refusal(
            server.datadir,
            "MySQL's CLONE first makes a whole copy there, so free some disk space");
    }
    // What is compressed, or only a part, may be small: the disk will tell.
    const auto& directory = store.settings().directory;
    const bool is_whole = !directory.empty() && wish.compression.empty() && plan.base.empty();
    return is_whole && free_bytes(directory) < plan.source.bytes
               ? refusal(directory, "free some disk space, or compress (--compress)")
               : Result<>();
}

/// The tools copy InnoDB's tables first. During the rest they block commits, so that must be quick.
std::uint64_t bytes_without_lock(const LocalServer& server, const BackupPlan& plan)
{
    if (!has_tool(plan.choice.way)) {
        return std::numeric_limits<std::uint64_t>::max();
    }
    const auto others = data_bytes(server.datadir, [](std::string_view name) {
        return !name.ends_with(".ibd") && !name.starts_with("ibdata") && !name.starts_with("undo");
    });
    return plan.source.bytes - std::min(plan.source.bytes, others);
}

/// The stream, and what the tool says of it.
Result<> write_data(
    const LocalServer& server,
    const Store& store,
    const BackupWish& wish,
    const BackupPlan& plan,
    Backup& backup)
{
    // Beside the runtime directory, which may be closed to the tool's account.
    const auto folder = cat(model::runtime_directory, "-backup-notes-", random_word(8));
    RETURN_IF_ERROR(make_directory(folder));
    const auto copy = [&](int output) {
        return take_copy(
            server,
            backup.way,
            output,
            store.stopped(),
            {.after_lsn = plan.after_lsn, .notes = folder, .limit_rate = wish.limit_rate});
    };
    const RateLimit limit{
        wish.limit_rate, wish.limit_rate == 0 ? 0 : bytes_without_lock(server, plan)};
    // Nobody knows how much has changed since the base.
    const auto on_bytes =
        progress_lines(wish.tell, "copying", plan.base.empty() ? plan.source.bytes : 0);
    auto data =
        write_stored(store, cat(backup.name, "/data"), backup.data.compression, [&](int output) {
            return write_paced(output, limit, on_bytes, copy);
        });
    auto notes = data ? read_notes(folder) : data.error();
    auto removed = remove_tree(folder);
    RETURN_IF_ERROR(notes);
    backup.taken_at = wall_clock();
    backup.data = std::move(*data);
    backup.position = std::move(notes->position);
    backup.lsn = std::move(notes->lsn);
    if (plan.facts.read_only) {
        backup.own = backup.position.transactions.written_by(plan.facts.identity);
    }
    return removed;
}

Result<> write_backup(
    const LocalServer& server,
    const Store& store,
    const BackupWish& wish,
    const BackupPlan& plan,
    Backup& backup)
{
    const auto before = read_inventory(server.datadir);
    RETURN_IF_ERROR(before);
    RETURN_IF_ERROR(write_data(server, store, wish, plan, backup));
    const auto after = read_inventory(server.datadir);
    RETURN_IF_ERROR(after);
    auto inventory = write_stored(store, cat(backup.name, "/tables"), "", [&](int output) {
        return write_all(output, cat(join(before->lasting_until(*after), "\n"), "\n"));
    });
    RETURN_IF_ERROR(inventory);
    backup.inventory = std::move(*inventory);
    const auto earlier = list_backups(store);
    RETURN_IF_ERROR(earlier);
    backup.sequence = model::next_sequence(earlier->backups, backup.taken_at);
    return complete_backup(store, backup);
}

} // namespace

Result<BackupPlan>
plan_backup(const LocalServer& server, const Store& store, const BackupWish& wish)
{
    auto facts = read_local_facts(server, Deadline::after(observe_limit));
    RETURN_IF_ERROR(facts);
    auto source = observe_source(server, wish.host, Deadline::after(observe_limit));
    RETURN_IF_ERROR(source);
    auto choice = choose_way(server, *source, Deadline::after(observe_limit));
    RETURN_IF_ERROR(choice);
    if (choice->stops_server) {
        return Error{Errc::refused, choice->reasons.front()};
    }
    BackupPlan plan{std::move(*source), std::move(*choice), {}, {}, std::move(*facts)};
    // The cluster hears of a new filter only at the next monitor.
    plan.partial = wish.partial.empty() && plan.facts.read_only ? model::why_no_source(plan.facts)
                                                                : wish.partial;
    auto earlier =
        wish.incremental ? list_backups(store).value_or({}).backups : std::vector<Backup>();
    // The pages of other data have numbers of their own: this host may have been given such.
    const auto data = mysql::mark_of_data(server.datadir);
    std::erase_if(earlier, [&](const Backup& backup) {
        return backup.host == wish.host &&
               (backup.data_mark != data || backup.cluster != wish.cluster);
    });
    if (const auto* base = model::base_for(earlier, wish.host, plan.source.version)) {
        plan.base = base->name;
        plan.after_lsn = base->lsn;
    }
    RETURN_IF_ERROR(wish.checks_space ? check_room(server, store, plan, wish) : Result<>());
    return plan;
}

Result<Backup> take_backup(
    const LocalServer& server, const Store& store, const BackupWish& wish, const BackupPlan& plan)
{
    const auto lock = lock_backups(store);
    RETURN_IF_ERROR(lock);
    const auto name = begin_backup(store, wish.host);
    RETURN_IF_ERROR(name);
    Backup backup;
    backup.name = *name;
    backup.host = wish.host;
    backup.version = plan.source.version;
    // A backup by CLONE is always packed.
    backup.way = plan.choice.way == model::CopyWay::packed_clone ? model::CopyWay::mysql_clone
                                                                 : plan.choice.way;
    backup.base = plan.base;
    backup.data.compression = wish.compression;
    backup.data_bytes = plan.source.bytes;
    backup.data_mark = mysql::mark_of_data(server.datadir);
    backup.events = wish.events;
    backup.users = wish.users;
    backup.cluster = wish.cluster;
    backup.is_apart = wish.is_apart || !plan.partial.empty();
    backup.partial = wish.is_apart ? "" : plan.partial;
    auto written = write_backup(server, store, wish, plan, backup);
    for (int tries = 1;
         !written && written.error().code == Errc::conflict && tries < most_backup_tries;
         ++tries) {
        written = write_backup(server, store, wish, plan, backup);
    }
    if (!written) {
        static_cast<void>(
            remove_backup(Store(store.settings()), *name)); // also when it was stopped
        return std::move(written).error();
    }
    return backup;
}

} // namespace mmm::copies
