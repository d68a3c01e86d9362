// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/take_backup.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/text.h"
#include "lib/copies/compression.h"
#include "lib/copies/copy.h"
#include "lib/copies/file_moves.h"
#include "lib/copies/scratch_server.h"
#include "lib/model/copies/transfer_state.h"
#include "lib/model/server/privileges.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <ctime>
#include <filesystem>

namespace mmm::copies {

namespace {

namespace fs = std::filesystem;
using model::Backup;
using model::size_text;

constexpr std::chrono::milliseconds observe_limit{60000};
constexpr int first_with_new_names = 8;

Result<> check_room(const BackupFolder& folder, const BackupPlan& plan, const BackupWish& wish)
{
    // What is compressed, or only a part, may be small: the disk will tell.
    std::error_code failed;
    const auto room = fs::space(folder.path(), failed);
    if (failed || !wish.compression.empty() || !plan.base.empty() ||
        room.available >= plan.source.bytes) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("the data has ",
            size_text(plan.source.bytes),
            ", and ",
            folder.path(),
            " has room for ",
            size_text(room.available),
            "; give it more, or compress (--compress)")};
}

/// InnoDB's own list, which an account may read that has no right to the tables.
Result<std::size_t> count_tables(db::Connection& connection)
{
    const auto series = model::series_of_version(connection.server_version());
    const bool old_names = !series || series->family == model::ServerFamily::mariadb ||
                           series->major < first_with_new_names;
    const auto rows = connection.query(
        cat("SELECT COUNT(*) AS tables FROM information_schema.",
            old_names ? "INNODB_SYS_TABLES" : "INNODB_TABLES",
            " WHERE NAME LIKE '%/%' AND NAME NOT LIKE '%/#sql%' AND NAME NOT LIKE 'mysql/%'"));
    if (!rows) {
        return rows.error();
    }
    return parse_number<std::size_t>(rows->text(0, "tables")).value_or(0);
}

/// 0 when the server does not say it: nothing is compared then.
std::size_t tables_of(const LocalServer& server)
{
    db::Endpoint endpoint;
    endpoint.socket = server.socket;
    auto connection =
        db::Connection::open(endpoint, server.account, Deadline::after(observe_limit));
    return connection ? count_tables(*connection).value_or(0) : 0;
}

Result<Backup> write_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const BackupWish& wish,
    const BackupPlan& plan,
    const std::string& directory,
    const Stopped& stopped)
{
    const auto notes_directory = cat(directory, "/notes");
    const auto data = cat(directory, "/data");
    if (auto made = make_directory(notes_directory); !made) {
        return std::move(made).error();
    }
    const Fd file(::open(data.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (!file.valid()) {
        return system_error(cat("write \"", data, "\""));
    }
    auto taken = write_compressed(wish.compression, file.get(), stopped, [&](int output) {
        return take_copy(
            server,
            plan.choice.way,
            output,
            stopped,
            {.after_lsn = plan.after_lsn, .notes = notes_directory});
    });
    if (!taken) {
        return std::move(taken).error();
    }
    auto notes = read_notes(notes_directory);
    if (!notes) {
        return std::move(notes).error();
    }
    Backup backup;
    backup.taken_at = std::time(nullptr);
    backup.name = backup_name(backup.taken_at);
    backup.host = wish.host;
    backup.version = plan.source.version;
    backup.way = plan.choice.way;
    backup.position = std::move(notes->position);
    backup.base = plan.base;
    backup.lsn = std::move(notes->lsn);
    backup.compression = wish.compression;
    backup.bytes = fs::file_size(data);
    backup.data_bytes = plan.source.bytes;
    backup.tables = tables_of(server);
    auto done = remove_tree(notes_directory);
    done = done ? folder.complete(directory, backup) : done;
    return done ? Result<Backup>(std::move(backup)) : Result<Backup>(std::move(done).error());
}

Result<BackupProof> examine(
    const LocalServer& server,
    const BackupFolder& folder,
    const std::vector<Backup>& chain,
    const std::string& directory,
    const Stopped& stopped)
{
    const auto& backup = chain.back();
    if (auto unpacked = unpack_backup(server, folder, chain, directory, stopped); !unpacked) {
        return std::move(unpacked).error();
    }
    auto scratch = ScratchServer::start(server, directory, stopped);
    if (!scratch) {
        return scratch.error().code == Errc::tool_failed
                   ? Result<BackupProof>(BackupProof{0, {scratch.error().message}})
                   : Result<BackupProof>(scratch.error());
    }
    const auto checked = check_tables(*scratch, CheckDepth::all_rows, stopped);
    if (!checked) {
        return checked.error();
    }
    BackupProof proof{checked->tables, checked->faults};
    auto connection = scratch->connect(Deadline::after(observe_limit));
    const auto tables = connection ? count_tables(*connection) : Result<std::size_t>(0);
    if (tables && backup.tables > 0 && *tables != backup.tables) {
        proof.faults.push_back(
            cat("it has ", *tables, " tables, and the server had ", backup.tables));
    }
    const auto position = read_copy_position(directory);
    if (!position || !(position->transactions == backup.position.transactions)) {
        proof.faults.push_back(
            cat("its data ends at ",
                position ? position->to_text() : "an unknown position",
                ", and it says ",
                backup.position.to_text()));
    }
    return proof;
}

} // namespace

Result<BackupPlan>
plan_backup(const LocalServer& server, const BackupFolder& folder, const BackupWish& wish)
{
    auto source = observe_source(server, wish.host, Deadline::after(observe_limit));
    if (!source) {
        return std::move(source).error();
    }
    auto choice = choose_way(server, *source, Deadline::after(observe_limit));
    if (!choice) {
        return std::move(choice).error();
    }
    if (choice->stops_server) {
        return Error{Errc::refused, choice->reasons.front()};
    }
    BackupPlan plan{std::move(*source), std::move(*choice), {}, {}};
    const auto earlier = folder.list();
    if (wish.incremental && earlier) {
        if (const auto* base = model::base_for(*earlier, wish.host, plan.source.version)) {
            plan.base = base->name;
            plan.after_lsn = base->lsn;
        }
    }
    auto room = check_room(folder, plan, wish);
    return room ? Result<BackupPlan>(std::move(plan)) : Result<BackupPlan>(std::move(room).error());
}

Result<Backup> take_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const BackupWish& wish,
    const BackupPlan& plan,
    const Stopped& stopped)
{
    const auto lock = folder.lock();
    if (!lock) {
        return lock.error();
    }
    const auto directory = folder.begin();
    if (!directory) {
        return directory.error();
    }
    auto backup = write_backup(server, folder, wish, plan, *directory, stopped);
    if (!backup) {
        static_cast<void>(remove_tree(*directory));
    }
    return backup;
}

Result<BackupProof> prove_backup(
    const LocalServer& server,
    const BackupFolder& folder,
    const std::vector<Backup>& chain,
    const std::string& work_directory,
    const Stopped& stopped)
{
    const auto directory =
        cat(work_directory.empty() ? folder.path() : work_directory,
            "/",
            chain.back().name,
            "-verify.part");
    if (auto removed = remove_tree(directory); !removed) {
        return std::move(removed).error();
    }
    auto proof = examine(server, folder, chain, directory, stopped);
    const auto removed = remove_tree(directory);
    return proof && !removed ? Result<BackupProof>(removed.error()) : std::move(proof);
}

} // namespace mmm::copies
