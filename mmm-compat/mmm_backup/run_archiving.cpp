// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/file_lock.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/archive_logs.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/copies/store_marks.h"
#include "lib/tools/model/copies/restore_plan.h"
#include "lib/tools/model/copies/split_marks.h"
#include "mmm-compat/mmm_backup/backup_context.h"

namespace mmm::backup {

namespace {

/// Between two looks at the backups and at the pieces since the last one.
constexpr std::int64_t chain_check_seconds = 600;

Result<std::string> claim_archive(const BackupContext& context, const std::string& mark)
{
    if (mark.empty()) {
        return copies::own_mark(context.host);
    }
    auto marks = copies::marks_of_cluster(context.host);
    if (!contains(marks, mark)) {
        marks = copies::own_marks_in(context.store, context.host);
    }
    if (contains(marks, mark)) {
        RETURN_IF_ERROR(copies::own_mark(context.host)); // a host may have a new address
        RETURN_IF_ERROR(copies::record_marks(context.host, marks));
        return mark;
    }
    auto adopted = copies::marks_of_archive(context.store);
    std::erase_if(adopted, [&](const std::string& each) { return !contains(marks, each); });
    adopted.insert(adopted.begin(), mark);
    return Error{
        Errc::refused,
        cat("the archived logs in ",
            context.store.where(),
            " belong to another cluster; choose another destination. If this is the same cluster, "
            "only reinstalled or renumbered, type: ",
            copies::adoption_command(context.host, adopted))};
}

/// Up to when the database can be restored; 0 when the archive leads on from no backup.
Result<std::int64_t> last_restorable(const BackupContext& context, const model::ArchiveIndex& head)
{
    const auto& store = context.store;
    const auto list = copies::list_backups(store);
    RETURN_IF_ERROR(list);
    const auto marks = copies::own_marks_in(store, context.host);
    RETURN_IF_ERROR(copies::record_marks(context.host, marks));
    auto backups = model::with_mark_of_archive(list->backups, head, marks);
    std::erase_if(backups, [&](const auto& each) {
        return each.is_apart || (!each.cluster.empty() && each.cluster != head.cluster);
    });
    if (backups.empty()) {
        return 0;
    }
    if (backups.back().taken_at >= head.until) {
        return backups.back().taken_at; // the next run tells whether the logs lead on from it
    }
    const auto is_before_backup = [&](const model::Piece& first) {
        return first.until < backups.back().taken_at &&
               backups.back().position.transactions.covers(first.before.of_writers());
    };
    const auto archive = copies::read_archive_behind(
        store,
        head,
        {.landmarks = model::Landmarks(backups),
         .looks_for_files = true,
         .is_enough = is_before_backup});
    RETURN_IF_ERROR(archive);
    const auto spans = model::restorable_spans(backups, archive->index, archive->missing);
    return spans.empty() ? 0 : spans.back().to;
}

/// The logs are archived in any case, but without a backup before them nobody can restore them.
void check_restorable(const BackupContext& context, const copies::ArchiveRun& run, Outcome& outcome)
{
    const auto now = wall_clock();
    const auto checked =
        config::read_backup_times(context.host.roles.database).chain_checked_at.value_or(0);
    const bool is_known = !run.has_turned && checked <= now && now < checked + chain_check_seconds;
    const auto until = is_known ? run.head.until : last_restorable(context, run.head);
    if ((!until || *until < run.head.until) && outcome.exit_status != exit_failed) {
        outcome.text.clear();
        outcome.exit_status = exit_failed;
        outcome.messages.push_back(
            cat("the logs are archived, but cannot be restored: ",
                until ? cat("no backup in ",
                            context.store.where(),
                            " leads to the latest ones. Type mmm_backup on a replica; all hosts "
                            "need the same directory or object store in /etc/mmm-ha/backup.cnf")
                      : until.error().message));
    }
    if (until) {
        context.note(outcome, [&](model::BackupTimes& times) {
            times.restorable_until = *until;
            times.chain_checked_at = is_known ? checked : (*until == run.head.until ? now : 0);
        });
    }
}

Outcome outcome_of(const BackupContext& context, const copies::ArchiveRun& run)
{
    const auto position = run.had_part ? run.head.pieces.back().after.to_text() : "";
    Outcome outcome;
    if (context.command.json) {
        outcome.text =
            Json::object(
                {{"archived", run.had_part}, {"position", position}, {"until", run.head.until}})
                .line();
    } else if (run.had_part) {
        outcome.text =
            cat("OK: the logs are archived up to ",
                copies::local_time_text(run.head.until),
                " (",
                position,
                ")\n");
    } else {
        outcome.text = cat("Nothing to do: ", context.host.name, " is not the writer\n");
    }
    if (!run.withdrawn.empty()) {
        outcome.messages.push_back(
            cat("note: the writer lacks some archived transactions, so restores leave them out "
                "from now on: up to ",
                run.withdrawn));
    }
    if (!run.hole.empty()) {
        outcome.text.clear();
        outcome.messages.push_back(
            cat(run.hole,
                ". Archiving continues, but no restore can get past the missing transactions: take "
                "a backup now"));
        outcome.exit_status = exit_failed;
    }
    return outcome;
}

} // namespace

Outcome run_archiving(const BackupContext& context)
{
    const auto& host = context.host;
    const auto* self = host.roles.find_host(host.name);
    if (!self->promoted && (!self->running || self->state != model::HostState::online)) {
        return outcome_of(context, {});
    }
    const auto lock = FileLock::take(
        model::lock_or_socket(host.roles.database, ".archiving"),
        Deadline::after(std::chrono::minutes(1)));
    if (!lock) {
        return failed(lock.error());
    }
    const auto mounted = context.check_mount();
    const auto run =
        !mounted
            ? mounted.error()
            : copies::archive_logs(
                  host.server,
                  context.store,
                  {.host = host.name,
                   .is_writer = self->promoted,
                   .claim = [&](const std::string& mark) { return claim_archive(context, mark); },
                   .restored = copies::last_restore(host)});
    auto outcome = run ? outcome_of(context, *run) : failed(run.error());
    if (run && run->had_part && self->promoted) {
        check_restorable(context, *run, outcome);
    } else if (!run) {
        context.note(outcome, [](model::BackupTimes& times) {
            times.restorable_until = times.restorable_until.value_or(0);
        });
    }
    return outcome;
}

} // namespace mmm::backup
