// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/finish_copy.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/host_files.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"

#include <cstdint>
#include <filesystem>

namespace mmm::copies {

namespace {

using model::CopyPosition;
using model::CopyWay;

constexpr std::chrono::milliseconds statement_limit{600000};

/// MariaDB begins its binary log with what is in this file. Without it a replica that stands right
/// at the copy's position could not follow this host once it is the writer.
Result<> write_log_state(
    const LocalServer& server, const std::string& directory, const model::Transactions& position)
{
    const auto files = read_server_files(server);
    if (!files || files->binary_log.empty()) {
        RETURN_IF_ERROR(files);
        return {};
    }
    const std::filesystem::path log(files->binary_log);
    const auto state = cat((log.is_absolute() ? log.filename() : log).string(), ".state");
    const auto path = cat(directory, "/", state);
    if (position.empty()) {
        return remove_tree(path);
    }
    RETURN_IF_ERROR(make_directories_in(directory, std::filesystem::path(state).parent_path()));
    return write_file(path, cat(join(split(position.to_text(), ","), "\n"), "\n"));
}

/// The position of MySQL's data is in the data itself.
Result<CopyPosition> position_of_mysql(const ScratchServer& scratch, Deadline deadline)
{
    auto agent = scratch.connect_server(deadline);
    auto connection = scratch.connect(deadline);
    RETURN_IF_ERROR(agent);
    RETURN_IF_ERROR(connection);
    const auto facts = (*agent)->read_facts();
    RETURN_IF_ERROR(facts);
    CopyPosition position;
    position.transactions = facts->executed;
    if (facts->link) {
        position.source_log = facts->link->executed_place;
    }
    const auto clone = connection->query(
        "SELECT BINLOG_FILE AS file, BINLOG_POSITION AS position FROM "
        "performance_schema.clone_status");
    if (clone && !clone->empty()) {
        position.own_log = {
            clone->text(0, "file"),
            parse_number<std::uint64_t>(clone->text(0, "position")).value_or(0)};
    }
    return position;
}

/// Where the copy's source got its data from is of no use here: the agent says whom to follow.
Result<> point_mysql(const ScratchServer& scratch, Deadline deadline)
{
    auto agent = scratch.connect_server(deadline);
    RETURN_IF_ERROR(agent);
    return (*agent)->forget_source();
}

/// XtraBackup copies no binary log, and the data knows its GTIDs only up to the last full file of
/// that log; the tool notes the rest beside the data.
Result<> tell_mysql_its_position(const ScratchServer& scratch, const model::Transactions& position)
{
    const auto deadline = Deadline::after(statement_limit);
    auto connection = scratch.connect(deadline);
    RETURN_IF_ERROR(connection);
    return run_statements(
        *connection,
        {"RESET MASTER", cat("SET GLOBAL gtid_purged=", connection->quoted(position.to_text()))});
}

/// MySQL 5.6 keeps its GTIDs in the binary log alone: the copy gets the first file of that.
Result<ScratchWish> wish_to_keep_gtids(const LocalServer& server, const std::string& directory)
{
    if (!needs_log_for_gtids(server)) {
        return ScratchWish();
    }
    const auto files = read_server_files(server);
    RETURN_IF_ERROR(files);
    const auto& log = files->binary_log;
    if (log.empty() || log.starts_with('/') || files->binary_index.starts_with('/')) {
        return Error{
            Errc::refused,
            "a copy by xtrabackup keeps the GTIDs of MySQL 5.6 only on a host whose binary log is "
            "in its data directory; point log_bin and log_bin_index into the data directory"};
    }
    RETURN_IF_ERROR(make_directories_in(directory, std::filesystem::path(log).parent_path()));
    return ScratchWish{
        .arguments = {
            "--gtid-mode=ON",
            "--enforce-gtid-consistency=ON",
            "--log-slave-updates",
            cat("--log-bin=", log, ".log")}};
}

Result<CopyPosition> finish_mariadb(
    const LocalServer& server,
    const std::string& directory,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped)
{
    auto position = read_copy_position(directory);
    RETURN_IF_ERROR(position);
    // No GTID is right for data that is older than the log.
    if (position->transactions.empty() && !position->own_log.known()) {
        return Error{
            Errc::refused, "the copy has no GTID: the binary log of its source is switched off"};
    }
    auto scratch = ScratchServer::start_with_engines(server, directory, stopped);
    RETURN_IF_ERROR(scratch);
    const auto replicated = scratch->replicated(Deadline::after(statement_limit));
    RETURN_IF_ERROR(replicated);
    position->transactions = position->transactions.merged_with(*replicated);
    if (at_writer) {
        position->transactions = position->transactions.without_closed_beyond(*at_writer);
    }
    RETURN_IF_ERROR(open_all_tables(*scratch, stopped));
    RETURN_IF_ERROR(place_mariadb(server, *scratch, directory, position->transactions));
    RETURN_IF_ERROR(scratch->end());
    return position;
}

Result<CopyPosition> finish_mysql(
    const LocalServer& server, CopyWay way, const std::string& directory, const Stopped& stopped)
{
    auto position = way == CopyWay::xtrabackup ? read_copy_position(directory) : CopyPosition();
    RETURN_IF_ERROR(position);
    const bool is_told = !position->transactions.empty();
    const auto wish = is_told ? wish_to_keep_gtids(server, directory) : ScratchWish();
    RETURN_IF_ERROR(wish);
    auto scratch = ScratchServer::start_with_engines(server, directory, stopped, *wish);
    RETURN_IF_ERROR(scratch);
    if (way != CopyWay::xtrabackup) {
        position = position_of_mysql(*scratch, Deadline::after(statement_limit));
    }
    RETURN_IF_ERROR(position);
    RETURN_IF_ERROR(run_steps(
        {[&] { return open_all_tables(*scratch, stopped); },
         [&] {
             return is_told ? tell_mysql_its_position(*scratch, position->transactions)
                            : Result<>();
         },
         [&] {
             // Without GTID the link in a replica's files is all that says where they stand.
             const bool needs_link = way == CopyWay::files && position->transactions.empty();
             return needs_link ? Result<>()
                               : point_mysql(*scratch, Deadline::after(statement_limit));
         },
         [&] { return scratch->end(); }}));
    return position;
}

} // namespace

Result<CopyPosition> finish_copy(
    const LocalServer& server,
    CopyWay way,
    const std::string& directory,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped)
{
    return way == CopyWay::mariadb_backup ? finish_mariadb(server, directory, at_writer, stopped)
                                          : finish_mysql(server, way, directory, stopped);
}

Result<> place_mariadb(
    const LocalServer& server,
    const ScratchServer& scratch,
    const std::string& directory,
    const model::Transactions& position)
{
    auto connection = scratch.connect(Deadline::after(statement_limit));
    RETURN_IF_ERROR(connection);
    const auto set = connection->execute(
        cat("SET GLOBAL gtid_slave_pos=", connection->quoted(position.to_text())));
    RETURN_IF_ERROR(set);
    return write_log_state(server, directory, position);
}

} // namespace mmm::copies
