// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_backup/run_backup.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/look_file.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/local_time.h"
#include "lib/tools/copies/mmm_tools_file.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/restored_data.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/store_marks.h"
#include "lib/tools/copies/stored_stream.h"
#include "lib/tools/copies/take_backup.h"
#include "lib/tools/model/copies/backup_set.h"
#include "lib/tools/model/copies/split_marks.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "mmm-compat/mmm_backup/backup_context.h"

#include <chrono>
#include <filesystem>

namespace mmm::backup {

namespace {

using model::Backup;
using model::size_text;

constexpr std::chrono::seconds cluster_limit{30};

std::string json_of(const Backup& backup)
{
    return Json::object({{"name", backup.name},
                         {"host", backup.host},
                         {"server", backup.version},
                         {"base", backup.base},
                         {"position", backup.position.to_text()},
                         {"taken_at", backup.taken_at},
                         {"bytes", backup.data.bytes},
                         {"partial", Json::text_or_null(backup.partial)}})
        .compact();
}

std::string line_of(const Backup& backup)
{
    return cat(
        backup.name,
        "  ",
        backup.host,
        "  ",
        size_text(backup.data.bytes),
        backup.is_incremental() ? cat("  since ", backup.base) : "  full",
        "  up to ",
        backup.position.to_text(),
        backup.is_apart && backup.partial.empty() ? "  (quarantined)" : "",
        backup.partial.empty() ? "" : "  (partial)");
}

/// Why this host's data is not copied; empty when it is.
std::string why_not_here(const BackupContext& context)
{
    const auto choice = model::choose_spare_host(context.host.roles, context.host.name);
    const auto* self = context.host.roles.find_host(context.host.name);
    const bool writes = self != nullptr && self->promoted;
    if (choice.reason.empty() || (context.command.writer && writes) ||
        (!context.command.if_spared && !writes && self != nullptr && self->running)) {
        return {};
    }
    return cat(
        choice.reason,
        choice.host.empty() ? "; --writer backs it up anyway"
                            : cat("; run mmm_backup on ", choice.host),
        writes && !choice.host.empty() ? ", or add --writer" : "");
}

/// With --if-spared every host has the same line in its crontab. Then "not here" must mean that
/// another host does it.
Outcome not_here(const BackupContext& context, const std::string& reason)
{
    if (!context.command.if_spared ||
        !model::choose_spare_host(context.host.roles, context.host.name).host.empty()) {
        return {.messages = {cat("nothing was backed up: ", reason)}, .exit_status = exit_not_here};
    }
    return failed(
        {Errc::refused,
         cat("no host takes a backup, because no replica is in service (see mmm_control why): ",
             reason)});
}

/// A site whose first backup fails shall hear of it.
Outcome with_failure_noted(const BackupContext& context, Outcome outcome)
{
    if (outcome.exit_status == exit_failed && !context.command.dry_run) {
        context.note(outcome, [](model::BackupTimes& times) {
            times.backed_up_at = times.backed_up_at.value_or(0);
        });
    }
    return outcome;
}

std::string why_not_current(const BackupContext& context, model::ServerFacts facts)
{
    const auto settings = mysql::configured_settings(context.host.roles.definition);
    mysql::correct_lag(settings, facts);
    return model::why_data_is_old(
        *context.host.roles.find_host(context.host.name), facts, settings.rules.max_backlog);
}

Outcome tell_plan(const BackupContext& context, const copies::BackupPlan& plan)
{
    if (context.command.json) {
        return {
            .text = Json::object({{"host", context.host.name},
                                  {"way", model::to_text(plan.choice.way)},
                                  {"base", plan.base},
                                  {"partial", Json::text_or_null(plan.partial)},
                                  {"data", plan.source.bytes},
                                  {"directory", context.store.where()}})
                        .line()};
    }
    return {
        .text = cat(
            "Plan: back up ",
            context.host.name,
            " (",
            size_text(plan.source.bytes),
            ") to ",
            context.store.where(),
            ". Nothing is changed.\n",
            join(plan.choice.reasons, "\n"),
            "\n",
            plan.base.empty() ? "a full backup"
                              : cat("an incremental backup that builds on ", plan.base),
            plan.partial.empty()
                ? ""
                : cat("\nit will be marked as partial. ", context.host.name, ": ", plan.partial),
            "\n")};
}

/// Old backups go only after the new one is there, and the logs with the last one that needs them.
Result<> remove_old(const BackupContext& context, const Backup& taken)
{
    const auto& store = context.store;
    const auto lock = copies::lock_backups(store);
    RETURN_IF_ERROR(lock);
    auto list = copies::list_backups(store);
    RETURN_IF_ERROR(list);
    auto& backups = list->backups;
    const auto marks = copies::own_marks_in(store, context.host);
    const auto is_foreign = [&](const std::string& cluster) {
        return !cluster.empty() && cluster != taken.cluster && !contains(marks, cluster);
    };
    std::erase_if(backups, [&](const Backup& backup) { return is_foreign(backup.cluster); });
    // A backup of version 0.1 has no mark, and tells only its host.
    auto own = backups;
    std::erase_if(own, [&](const Backup& backup) {
        return backup.cluster.empty() && context.host.roles.find_host(backup.host) == nullptr;
    });
    const auto old = model::backups_to_remove(std::move(own), taken, context.command.keep);
    const auto removed = copies::for_each_step(
        old, [&](const std::string& name) { return copies::remove_backup(store, name); });
    RETURN_IF_ERROR(removed);
    if (taken.is_apart) {
        return {}; // the logs may be all that leads on from a good backup somewhere else
    }
    std::erase_if(backups, [&](const Backup& backup) { return contains(old, backup.name); });
    const auto archive = copies::read_archive(store, {model::Landmarks(backups)});
    if (!archive || is_foreign(archive->index.cluster)) {
        RETURN_IF_ERROR(archive);
        return {};
    }
    if (!archive->damage.empty() || !list->damaged.empty()) {
        return Error{
            Errc::refused,
            cat("old archived logs are not removed while ",
                list->damaged.empty() ? archive->damage : list->damaged.begin()->second)};
    }
    return copies::expire_pieces(store, model::first_needed_piece(backups, archive->index));
}

Outcome
take_planned(const BackupContext& context, copies::BackupWish wish, const copies::BackupPlan& plan)
{
    const auto begun = wall_clock();
    const auto mark = copies::own_mark(context.host);
    wish.cluster = wish.cluster.empty() ? mark.value_or("") : wish.cluster;
    const auto recorded =
        mark ? copies::record_marks(context.host, copies::own_marks_in(context.store, context.host))
             : mark.error();
    const auto settings = mysql::configured_settings(context.host.roles.definition);
    wish.users = {settings.agent_user, settings.replication_user};
    wish.events = copies::events_of_cluster(context.host);
    const auto backup = recorded
                            ? copies::take_backup(context.host.server, context.store, wish, plan)
                            : recorded.error();
    if (!backup) {
        return failed(backup.error());
    }
    const auto places = copies::places_of(context.host.server);
    Outcome outcome;
    outcome.text = context.command.json ? cat(json_of(*backup), "\n")
                                        : cat(places && !backup->is_apart ? "OK: " : "WARNING: ",
                                              context.host.name,
                                              " is backed up to ",
                                              context.store.where(backup->name),
                                              ": ",
                                              size_text(backup->data.bytes),
                                              " in ",
                                              wall_clock() - begun,
                                              " s, up to ",
                                              backup->position.to_text(),
                                              "\n");
    if (backup->is_apart) {
        outcome.exit_status = exit_partial;
        outcome.messages.push_back(
            cat("this backup is partial, so it replaces no whole one, and is restored only with "
                "--version. ",
                backup->host,
                ": ",
                backup->partial.empty() ? "it is quarantined" : backup->partial));
    }
    if (!places) {
        outcome.messages.push_back(
            cat("warning: mmm_restore could not put this backup into this host's data directory: ",
                places.error().message));
    }
    context.note(outcome, [&](model::BackupTimes& times) {
        times.backed_up_at = backup->is_apart ? times.backed_up_at : backup->taken_at;
        times.verified_at = times.verified_at.value_or(0);
    });
    if (const auto removed = context.command.keep == 0 ? Result<>() : remove_old(context, *backup);
        !removed) {
        outcome.messages.push_back(cat("--keep has failed: ", removed.error().message));
        outcome.exit_status = exit_failed;
    }
    return outcome;
}

Outcome take(const BackupContext& context)
{
    if (const auto reason = why_not_here(context); !reason.empty()) {
        return with_failure_noted(context, not_here(context, reason));
    }
    const auto& self = *context.host.roles.find_host(context.host.name);
    const auto marks = copies::own_marks_in(context.store, context.host);
    const copies::BackupWish wish{
        .host = context.host.name,
        .compression = context.command.compress && context.command.compression.empty()
                           ? copies::best_compression()
                           : context.command.compression,
        .incremental = context.command.incremental,
        .cluster = marks.empty() ? "" : marks.front(),
        .is_apart = self.why() == model::HostReason::quarantine,
        .partial = model::why_data_is_partial(self),
        .limit_rate = context.command.limit_rate,
        .checks_space = !context.command.skips_space_check,
        .tell = context.tell};
    const auto mounted = context.check_mount();
    auto plan =
        mounted ? copies::plan_backup(context.host.server, context.store, wish) : mounted.error();
    if (!plan) {
        return with_failure_noted(context, failed(plan.error()));
    }
    if (plan->partial.empty()) {
        plan->partial = why_not_current(context, plan->facts);
    }
    return context.command.dry_run
               ? tell_plan(context, *plan)
               : with_failure_noted(context, take_planned(context, wish, *plan));
}

/// The backups and logs in the store, as far as that can be seen without reading their data.
struct StoreContents {
    std::vector<Backup> backups;
    std::vector<model::RestorableSpan> spans;
    std::vector<std::string> damage;
};

Result<StoreContents> read_contents(const BackupContext& context)
{
    const auto& store = context.store;
    auto found = copies::list_backups(store);
    RETURN_IF_ERROR(found);
    StoreContents contents{.backups = std::move(found->backups), .spans = {}, .damage = {}};
    for (const auto& [name, damage] : found->damaged) {
        contents.damage.push_back(damage);
    }
    std::vector<Backup> whole;
    for (const auto& backup : contents.backups) {
        const auto there =
            copies::check_stored(store, {.name = backup.data.name, .bytes = backup.data.bytes});
        there ? whole.push_back(backup) : contents.damage.push_back(there.error().message);
    }
    const auto archive = copies::read_archive(
        store, {.landmarks = model::Landmarks(whole), .looks_for_files = true});
    if (!archive) {
        contents.damage.push_back(archive.error().message);
        return contents;
    }
    for (const auto& file : archive->missing_files) {
        contents.damage.push_back(cat(store.where(file), " is gone or damaged"));
    }
    if (!archive->damage.empty()) {
        contents.damage.push_back(archive->damage);
    }
    whole = model::with_mark_of_archive(
        std::move(whole), archive->index, copies::own_marks_in(store, context.host));
    contents.spans = model::restorable_spans(whole, archive->index, archive->missing);
    return contents;
}

Outcome verify(const BackupContext& context)
{
    const auto& server = context.host.server;
    auto restoration = copies::Restoration::plan(
        server,
        context.store,
        {.wish = {.backup = context.command.backup},
         .checks_space = !context.command.skips_space_check,
         .marks = copies::own_marks_in(context.store, context.host)});
    if (!restoration) {
        return failed(restoration.error());
    }
    auto place = context.command.work_directory.empty() ? context.store.settings().directory
                                                        : context.command.work_directory;
    place = std::filesystem::absolute(place.empty() ? "/var/tmp" : place);
    const auto directory =
        cat(place, "/.mmm-verify-", context.host.roles.database, "-", context.host.name);
    const auto lock = FileLock::take(
        model::lock_or_socket(context.host.roles.database, ".verifying"),
        Deadline::after(std::chrono::seconds(1)));
    const auto proof = lock ? copies::prove_backup(
                                  server,
                                  *restoration,
                                  {directory, "name a directory on a larger disk with --work-dir"},
                                  context.store.stopped(),
                                  context.tell)
                            : lock.error();
    const auto& name = restoration->backup().name;
    if (!proof || !proof->faults.empty()) {
        return failed(
            proof ? Error{Errc::tool_failed, cat(name, " is damaged: ", join(proof->faults, "; "))}
                  : Error(proof.error()).during(cat(name, " was not restored")));
    }
    const auto contents = read_contents(context);
    Outcome outcome{
        .messages = contents ? contents->damage : std::vector{contents.error().message}};
    if (!outcome.messages.empty()) {
        outcome.messages.emplace_back(
            "the store has this damage, so some restores would fail; repair or remove what is "
            "damaged");
        outcome.exit_status = exit_failed;
    } else if (restoration->backup().is_apart) {
        outcome.messages.push_back(cat(name, " is partial, and may lack data"));
        outcome.exit_status = exit_partial;
    }
    const bool is_good = outcome.exit_status == command::exit_done;
    outcome.text =
        context.command.json
            ? Json::object({{"name", name}, {"tables", proof->tables}, {"good", is_good}}).line()
            : cat(is_good ? "OK: " : "WARNING: ",
                  name,
                  is_good ? " is good" : " can be restored",
                  ": a test server starts on it",
                  restoration->logs_text().empty() ? "" : " with the later logs applied",
                  ", and reads all rows of its ",
                  proof->tables,
                  " tables\n");
    if (is_good) {
        context.note(outcome, [](model::BackupTimes& times) { times.verified_at = wall_clock(); });
    }
    return outcome;
}

std::string line_of(const model::RestorableSpan& span, bool json)
{
    return json ? Json::object({{"restorable_from", span.from}, {"restorable_to", span.to}})
                      .compact()
                : cat("restorable from ",
                      copies::local_time_text(span.from),
                      " to ",
                      copies::local_time_text(span.to));
}

Outcome list(const BackupContext& context)
{
    const auto contents = read_contents(context);
    if (!contents) {
        return failed(contents.error());
    }
    Outcome outcome{
        .messages = contents->damage,
        .exit_status = contents->damage.empty() ? command::exit_done : exit_failed};
    for (const auto& backup : contents->backups) {
        outcome.text += cat(context.command.json ? json_of(backup) : line_of(backup), "\n");
    }
    for (const auto& span : contents->spans) {
        outcome.text += cat(line_of(span, context.command.json), "\n");
    }
    return outcome;
}

/// Records that this site wants an archive, so that monitoring misses one that never works.
Result<> note_archiving(const std::string& database)
{
    return config::read_backup_times(database).archiving_since
               ? Result<>()
               : config::change_backup_times(database, [](model::BackupTimes& times) {
                     times.archiving_since = wall_clock();
                 });
}

Outcome carry_out(const BackupContext& context)
{
    switch (context.command.task) {
    case Task::take:
        return take(context);
    case Task::verify:
        return verify(context);
    case Task::list:
        return list(context);
    case Task::archive:
        return run_archiving(context);
    }
    return {};
}

} // namespace

Outcome
run_backup(const BackupCommand& command, const copies::Tell& tell, const copies::Stopped& stopped)
{
    auto host = copies::read_this_host(command.database, Deadline::after(cluster_limit));
    if (!host) {
        return failed(host.error());
    }
    host->server.effort = command.effort;
    if (!command.host.empty() && command.host != host->name) {
        return {
            .messages = {cat(
                "the data of ",
                command.host,
                " can be backed up only on that host: run the command there (ssh ",
                command.host,
                " mmm_backup ...), with a directory that both hosts have")},
            .exit_status = exit_not_here};
    }
    const auto noted =
        command.task == Task::archive ? note_archiving(host->roles.database) : Result<>();
    const auto file = copies::read_mmm_tools_file(command.tools_file, host->name);
    const auto settings =
        copies::read_backup_settings(command.settings, command.directory, file.backup_directory);
    auto outcome = settings ? carry_out({command, *host, copies::Store(*settings, stopped), tell})
                            : failed(settings.error());
    if (!noted) {
        outcome.messages.push_back(cat("warning: ", noted.error().message));
    }
    for (const auto& warning : file.warnings) {
        outcome.messages.push_back(cat("warning: ", warning));
    }
    for (const auto& note : command.notes) {
        outcome.messages.push_back(cat("note: ", note));
    }
    return outcome;
}

} // namespace mmm::backup
