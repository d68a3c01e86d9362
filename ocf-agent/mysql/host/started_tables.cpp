// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/started_tables.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/binlog/xa_recovery.h"
#include "lib/model/server/server_version.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/host/unsafe_tables.h"
#include "ocf-agent/mysql/server/first_statements.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

using LogFiles = std::vector<std::filesystem::path>;

constexpr std::size_t most_emptied_tables = 5;

/// The binary log from the file before the crash on. Empty if the server has not crashed since it
/// wrote the file that the notes name. An encrypted log does not tell, and counts as crashed.
LogFiles files_since_crash(LogFiles files, const std::string& noted, std::uint32_t server_id)
{
    if (files.size() < 2) {
        return {};
    }
    auto file =
        std::ranges::find_if(files, [&](const auto& path) { return path.filename() == noted; });
    for (file = file == files.end() ? file - 2 : file; file + 1 != files.end(); ++file) {
        bool has_ended = false;
        look_into(*file, [&](std::string_view bytes) {
            has_ended = model::ends_with_shutdown(bytes, server_id) ||
                        model::ends_with_rotation(bytes, (file + 1)->filename().string());
        });
        if (!has_ended) {
            return {file == files.begin() ? file : file - 1, files.end()};
        }
    }
    return {};
}

Result<model::XaRepair> find_unfinished_xa(db::Server& server, const LogFiles& files)
{
    const auto prepared = server.read_prepared_xa();
    model::XaRecovery recovery(prepared.value_or({}));
    Result<> read;
    for (const auto& file : files) {
        look_into(file, [&](const model::LogBytes& bytes) {
            read = read ? recovery.read(bytes) : std::move(read);
        });
    }
    if (!read) {
        log::info(
            cat("could not look for XA statements in the binary log: ", read.error().message));
        return model::XaRepair{.unknown = prepared.value_or({})};
    }
    // MySQL's accounts may lack XA_RECOVER_ADMIN, which matters only where XA is used.
    return prepared || !recovery.has_seen_xa() ? Result(recovery.repair()) : prepared.error();
}

/// False if something stays in doubt.
bool finish_xa(
    const ocf::Call& call, const Settings& settings, db::Server& server, const LogFiles& files)
{
    auto repair = find_unfinished_xa(server, files);
    if (!repair) {
        log::warning(repair.error().message);
        return false;
    }
    std::size_t finished = 0;
    for (const auto& statement : repair->statements) {
        const auto session = connect_local(settings, call.deadline);
        if (const auto done = session ? (*session)->repeat_xa(statement) : session.error()) {
            ++finished;
        } else {
            log::warning(cat("could not finish an XA statement: ", done.error().message));
            repair->unknown.push_back(statement.xid);
        }
    }
    if (finished > 0) {
        log::notice(cat("finished ", finished, " XA statements that the crash had interrupted"));
    }
    if (!repair->unknown.empty()) {
        log::warning(
            cat("these XA transactions may be in another state than on the other hosts: ",
                join(repair->unknown, " ")));
    }
    return repair->unknown.empty();
}

/// The InnoDB tables among model::tables_without_xid(). The others are in doubt after any crash.
std::vector<std::string> find_unrecovered_tables(
    const std::string& datadir, const LogFiles& files, const std::vector<std::string>& in_memory)
{
    constexpr std::size_t most_named = 12;
    std::set<model::LoggedTable> logged;
    bool is_read = true;
    for (const auto& file : files) {
        look_into(file, [&](const model::LogBytes& bytes) {
            auto found = model::tables_without_xid(bytes);
            is_read = is_read && found;
            logged.merge(found.value_or({}));
        });
    }
    if (!is_read && !find_tables_without_transactions(datadir).value_or({}).empty()) {
        return {std::string(model::further_tables)};
    }
    std::vector<std::string> names;
    for (const auto& [schema, table] : logged) {
        const auto stem = cat(datadir, "/", schema, "/", table);
        const bool lacks_transactions = version_of(stem + ".MYI") || version_of(stem + ".MAI") ||
                                        version_of(stem + ".CSV") ||
                                        contains(in_memory, cat(schema, ".", table));
        if (!lacks_transactions) {
            names.push_back(cat(schema, ".", table));
        }
    }
    return model::first_tables(std::move(names), most_named);
}

/// True if a start may have emptied the MEMORY tables. Replication then skips changes of the lost
/// rows, until a comparison has copied them from the writer.
Result<bool> skip_lost_memory_rows(
    const Settings& settings, db::Server& server, const model::VolatileTables& tables)
{
    if (tables.in_memory.empty()) {
        return false;
    }
    // Rows show that the server was running before, unless the site's init_file has put them there.
    if (!has_own_init_file(settings) && server.has_memory_rows().value_or(false)) {
        return false;
    }
    RETURN_IF_ERROR(server.skip_missing_rows(true));
    return true;
}

} // namespace

Result<> check_started_tables(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto facts = server.read_facts();
    RETURN_IF_ERROR(facts);
    if (!call.environment.promotable || !facts->read_only ||
        (facts->link && !facts->link->stands_still())) {
        return {};
    }
    const auto notes = read_host_notes(settings.resource);
    const auto log = server.read_binary_log();
    const auto tables = server.read_volatile_tables();
    RETURN_IF_ERROR(notes);
    RETURN_IF_ERROR(log);
    RETURN_IF_ERROR(tables);
    const auto crashed = files_since_crash(
        files_of(log->base), notes->data ? notes->data->log_file : "", facts->identity.server_id);
    model::UncheckedTables found;
    const auto has_lost_rows = skip_lost_memory_rows(settings, server, *tables);
    RETURN_IF_ERROR(has_lost_rows);
    if (*has_lost_rows) {
        found.emptied = model::first_tables(tables->in_memory, most_emptied_tables);
    }
    const auto unsynced = notes->has_lost_power(this_boot())
                              ? find_unsynced_tables(settings.datadir, files_of(log->base))
                              : model::TableFileNames();
    found.lost_power_at = unsynced.empty() ? 0 : wall_clock();
    found.has_sequences = tables->has_sequences && !crashed.empty();
    if (facts->family == model::ServerFamily::mariadb) {
        found.altered = find_unrecovered_tables(settings.datadir, crashed, tables->in_memory);
    }
    found.has_unknown_xa = !crashed.empty() &&
                           !model::version_has(facts->version, model::Capability::crash_safe_xa) &&
                           !finish_xa(call, settings, server, crashed);
    RETURN_IF_ERROR(note_unchecked_tables(call, std::move(found), unsynced));
    // Without syncs the log can have transactions that InnoDB has lost.
    return crashed.empty() || notes->may_lack_commits(this_boot())
               ? Result<>()
               : server.count_logged_as_applied();
}

} // namespace mmm::mysql
