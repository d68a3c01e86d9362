// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/text.h"
#include "lib/copies/copy.h"
#include "lib/copies/scratch_server.h"
#include "lib/copies/server_files.h"
#include "lib/copies/steps.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>

namespace mmm::copies {

namespace {

using model::CopyPosition;
using model::CopyWay;

constexpr std::chrono::milliseconds statement_limit{600000};

/// MariaDB begins its binary log with what is in this file. Without it a replica that stands right
/// at the copy's position could not follow this host once it is the writer.
Result<> write_log_state(
    const LocalServer& server, const std::string& directory, const CopyPosition& position)
{
    const auto files = read_server_files(server);
    if (!files) {
        return files.error();
    }
    if (files->binary_log.empty()) {
        return {};
    }
    const std::filesystem::path log(files->binary_log);
    const auto folder =
        log.is_absolute() ? std::filesystem::path(directory) : directory / log.parent_path();
    std::error_code failed;
    std::filesystem::create_directories(folder, failed);
    const auto path = folder / cat(log.filename().string(), ".state");
    if (position.transactions.empty()) {
        std::filesystem::remove(path, failed);
        return {};
    }
    std::ofstream file(path);
    for (const auto& gtid : split(position.transactions.to_text(), ",")) {
        file << gtid << '\n';
    }
    file.close();
    return file ? Result<>() : Result<>(system_error(cat("write \"", path.string(), "\"")));
}

/// The position of MySQL's data is in the data itself.
Result<CopyPosition> position_of_mysql(const ScratchServer& scratch, Deadline deadline)
{
    auto agent = scratch.connect_server(deadline);
    auto connection = scratch.connect(deadline);
    if (!agent || !connection) {
        return agent ? std::move(connection).error() : std::move(agent).error();
    }
    const auto facts = (*agent)->read_facts();
    if (!facts) {
        return facts.error();
    }
    CopyPosition position;
    position.transactions = facts->executed;
    if (facts->link) {
        position.source_log = facts->link->executed_place;
    }
    const auto clone =
        connection->query("SELECT BINLOG_FILE AS file, BINLOG_POSITION AS position FROM "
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
    return agent ? (*agent)->forget_source() : Result<>(std::move(agent).error());
}

Result<>
point_mariadb(const ScratchServer& scratch, const CopyPosition& position, Deadline deadline)
{
    auto connection = scratch.connect(deadline);
    return connection ? connection->execute(
                            cat("SET GLOBAL gtid_slave_pos=",
                                connection->quoted(position.transactions.to_text())))
                      : Result<>(std::move(connection).error());
}

Result<> check(const ScratchServer& scratch, const Stopped& stopped)
{
    const auto checked = check_tables(scratch, CheckDepth::opens, stopped);
    if (!checked) {
        return checked.error();
    }
    return checked->faults.empty()
               ? Result<>()
               : Result<>(Error{
                     Errc::tool_failed, cat("the copy is damaged: ", join(checked->faults, "; "))});
}

Result<CopyPosition> finish_mariadb(
    const LocalServer& server,
    const std::string& directory,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped)
{
    auto position = read_copy_position(directory);
    if (!position) {
        return position;
    }
    // No GTID is right for data that is older than the log.
    if (position->transactions.empty() && !position->own_log.known()) {
        return Error{
            Errc::refused, "the copy has no GTID: the binary log of its source is switched off"};
    }
    if (auto written = write_log_state(server, directory, *position); !written) {
        return std::move(written).error();
    }
    auto scratch = ScratchServer::start(server, directory, stopped);
    if (!scratch) {
        return std::move(scratch).error();
    }
    const auto deadline = Deadline::after(statement_limit);
    const auto replicated = scratch->replicated(deadline);
    if (!replicated) {
        return replicated.error();
    }
    position->transactions = position->transactions.merged_with(*replicated);
    if (at_writer) {
        position->transactions = position->transactions.without_closed_beyond(*at_writer);
    }
    auto done = run_steps(
        {[&] { return check(*scratch, stopped); },
         [&] { return write_log_state(server, directory, *position); },
         [&] { return point_mariadb(*scratch, *position, deadline); },
         [&] { return scratch->end(deadline); }});
    return done ? position : Result<CopyPosition>(std::move(done).error());
}

Result<CopyPosition> finish_mysql(
    const LocalServer& server, CopyWay way, const std::string& directory, const Stopped& stopped)
{
    auto scratch = ScratchServer::start(server, directory, stopped);
    if (!scratch) {
        return std::move(scratch).error();
    }
    const auto deadline = Deadline::after(statement_limit);
    auto position = way == CopyWay::xtrabackup ? read_copy_position(directory)
                                               : position_of_mysql(*scratch, deadline);
    if (!position) {
        return position;
    }
    auto done = run_steps(
        {[&] { return check(*scratch, stopped); },
         [&] {
             // Without GTID the link in a replica's files is all that says where they stand.
             const bool needs_link = way == CopyWay::files && position->transactions.empty();
             return needs_link ? Result<>() : point_mysql(*scratch, deadline);
         },
         [&] { return scratch->end(deadline); }});
    return done ? position : Result<CopyPosition>(std::move(done).error());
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

} // namespace mmm::copies
