// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_backup/run_backup.h"

#include "lib/base/cat.h"
#include "lib/base/json_text.h"
#include "lib/base/text.h"
#include "lib/copies/backup_folder.h"
#include "lib/copies/compression.h"
#include "lib/copies/mmm_tools_file.h"
#include "lib/copies/own_database.h"
#include "lib/copies/take_backup.h"
#include "lib/model/copies/backup_set.h"
#include "lib/model/copies/transfer_state.h"

#include <chrono>

namespace mmm::backup {

namespace {

using copies::BackupFolder;
using model::Backup;
using model::size_text;

constexpr std::chrono::seconds cluster_limit{30};
constexpr std::string_view usual_directory = "/var/backups/mmm-ha";

/// Everything that a command works with.
struct BackupContext {
    const BackupCommand& command;
    const copies::ThisHost& host;
    BackupFolder folder;
    const copies::Stopped& stopped;
};

Outcome failed(const Error& error)
{
    return {.messages = {error.message}, .exit_status = exit_failed};
}

std::string json_of(const Backup& backup)
{
    return cat(
        R"({"name":)",
        json_text(backup.name),
        R"(,"host":)",
        json_text(backup.host),
        R"(,"server":)",
        json_text(backup.version),
        R"(,"base":)",
        json_text(backup.base),
        R"(,"position":)",
        json_text(backup.position.to_text()),
        R"(,"taken_at":)",
        backup.taken_at,
        R"(,"bytes":)",
        backup.bytes,
        "}");
}

std::string line_of(const Backup& backup)
{
    return cat(
        backup.name,
        "  ",
        backup.host,
        "  ",
        size_text(backup.bytes),
        backup.is_incremental() ? cat("  since ", backup.base) : "  full",
        "  up to ",
        backup.position.to_text());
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
        choice.host.empty() ? "; --writer copies it all the same"
                            : cat("; type it on ", choice.host),
        writes && !choice.host.empty() ? ", or say --writer" : "");
}

Outcome tell_plan(const BackupContext& context, const copies::BackupPlan& plan)
{
    if (context.command.json) {
        return {
            .text =
                cat(R"({"host":)",
                    json_text(context.host.name),
                    R"(,"way":)",
                    json_text(model::to_text(plan.choice.way)),
                    R"(,"base":)",
                    json_text(plan.base),
                    R"(,"data":)",
                    plan.source.bytes,
                    R"(,"directory":)",
                    json_text(context.folder.path()),
                    "}\n")};
    }
    return {
        .text =
            cat("Plan: back up ",
                context.host.name,
                " (",
                size_text(plan.source.bytes),
                ") to ",
                context.folder.path(),
                ". Nothing is changed.\n",
                join(plan.choice.reasons, "\n"),
                "\n",
                plan.base.empty() ? "a full backup"
                                  : cat("an incremental backup that builds on ", plan.base),
                "\n")};
}

/// Old backups go only after the new one is there.
void remove_old(const BackupContext& context, std::vector<std::string>& messages)
{
    const auto backups = context.folder.list();
    if (context.command.keep == 0 || !backups) {
        return;
    }
    const auto lock = context.folder.lock();
    for (const auto& name : model::backups_to_remove(*backups, context.command.keep)) {
        const auto removed = lock ? context.folder.remove(name) : Result<>(lock.error());
        if (!removed) {
            messages.push_back(cat("warning: ", removed.error().message));
        }
    }
}

Outcome take(const BackupContext& context)
{
    if (const auto reason = why_not_here(context); !reason.empty()) {
        return {.messages = {cat("nothing was backed up: ", reason)}, .exit_status = exit_not_here};
    }
    const copies::BackupWish wish{
        .host = context.host.name,
        .compression = context.command.compress && context.command.compression.empty()
                           ? copies::best_compression()
                           : context.command.compression,
        .incremental = context.command.incremental};
    const auto plan = copies::plan_backup(context.host.server, context.folder, wish);
    if (!plan) {
        return failed(plan.error());
    }
    if (context.command.dry_run) {
        return tell_plan(context, *plan);
    }
    const auto begun = std::chrono::steady_clock::now();
    const auto backup =
        copies::take_backup(context.host.server, context.folder, wish, *plan, context.stopped);
    if (!backup) {
        return failed(backup.error());
    }
    const auto took =
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - begun);
    Outcome outcome;
    outcome.text = context.command.json ? cat(json_of(*backup), "\n")
                                        : cat("OK: ",
                                              context.host.name,
                                              " is backed up to ",
                                              context.folder.path_of(backup->name),
                                              ": ",
                                              size_text(backup->bytes),
                                              " in ",
                                              took.count(),
                                              " s, up to ",
                                              backup->position.to_text(),
                                              "\n");
    remove_old(context, outcome.messages);
    return outcome;
}

Outcome verify(const BackupContext& context)
{
    const auto backups = context.folder.list();
    const auto chain = backups ? model::chain_of(*backups, context.command.backup)
                               : Result<std::vector<Backup>>(backups.error());
    if (!chain) {
        return failed(chain.error());
    }
    const auto proof = copies::prove_backup(
        context.host.server,
        context.folder,
        *chain,
        context.command.work_directory,
        context.stopped);
    if (!proof) {
        return failed(proof.error());
    }
    const auto& name = chain->back().name;
    if (!proof->faults.empty()) {
        return {
            .messages = {cat(name, " is damaged: ", join(proof->faults, "; "))},
            .exit_status = exit_failed};
    }
    return {
        .text = context.command.json
                    ? cat(R"({"name":)", json_text(name), R"(,"tables":)", proof->tables, "}\n")
                    : cat("OK: ",
                          name,
                          " is good: a server runs on it, and reads all rows of its ",
                          proof->tables,
                          " tables\n")};
}

Outcome list(const BackupContext& context)
{
    const auto backups = context.folder.list();
    if (!backups) {
        return failed(backups.error());
    }
    std::string text;
    for (const auto& backup : *backups) {
        text += cat(context.command.json ? json_of(backup) : line_of(backup), "\n");
    }
    return {.text = std::move(text)};
}

std::string directory_of(const BackupCommand& command, const copies::MmmToolsFile& file)
{
    if (!command.directory.empty()) {
        return command.directory;
    }
    return file.backup_directory.empty() ? std::string(usual_directory) : file.backup_directory;
}

} // namespace

Outcome run_backup(const BackupCommand& command, const copies::Stopped& stopped)
{
    const auto host = copies::read_this_host(command.database, Deadline::after(cluster_limit));
    if (!host) {
        return failed(host.error());
    }
    if (!command.host.empty() && command.host != host->name) {
        return {
            .messages = {cat(
                "the data of ",
                command.host,
                " is copied on that host: type it there (ssh ",
                command.host,
                " mmm_backup ...), with a directory that both hosts have")},
            .exit_status = exit_not_here};
    }
    const auto file = copies::read_mmm_tools_file(command.tools_file, host->name);
    const BackupContext context{command, *host, BackupFolder(directory_of(command, file)), stopped};
    auto outcome = command.task == Task::take
                       ? take(context)
                       : (command.task == Task::verify ? verify(context) : list(context));
    for (const auto& warning : file.warnings) {
        outcome.messages.push_back(cat("warning: ", warning));
    }
    for (const auto& note : command.notes) {
        outcome.messages.push_back(cat("note: ", note));
    }
    return outcome;
}

} // namespace mmm::backup
