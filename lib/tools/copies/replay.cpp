// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// On MariaDB and before MySQL 8, --to-time goes by the start of a transaction's last statement, not
// by its commit.
#include "lib/tools/copies/replay.h"

#include "lib/base/cat.h"
#include "lib/base/guarded_path.h"
#include "lib/base/text.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_text.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/finish_copy.h"
#include "lib/tools/copies/host_files.h"
#include "lib/tools/copies/machine_share.h"
#include "lib/tools/copies/pace.h"
#include "lib/tools/copies/scratch_server.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/copies/logged_transaction.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

constexpr std::chrono::minutes replay_answer_limit{10};
constexpr std::chrono::milliseconds replay_interval{100};

const std::vector<std::string> replay_arguments{
    "--server-id=4294967295", // a server leaves out what it takes for its own
    "--relay-log-recovery=0",
    "--loose-slave-parallel-threads=0",
    "--loose-slave-parallel-workers=0",
    "--loose-replica-parallel-workers=0",
    "--loose-slave-skip-errors=OFF",
    "--loose-replica-skip-errors=OFF",
    "--loose-slave-exec-mode=STRICT",
    "--loose-replica-exec-mode=STRICT",
    "--sql-mode=NO_DIR_IN_CREATE", // an applier keeps this one; no other directory can be written
    // A session or SET GLOBAL may have allowed the writer more than the option file does.
    "--max-allowed-packet=1G",
    "--loose-slave-max-allowed-packet=1G",
    "--loose-replica-max-allowed-packet=1G",
    "--max-heap-table-size=1024G",
    "--loose-slave-max-statement-time=0",
    "--innodb-strict-mode=OFF",
    // Data on which a replay was interrupted is made anew.
    "--innodb-flush-log-at-trx-commit=0"};

/// The statements of replication, in the words of a server.
struct ReplayWords {
    std::string replica;
    std::string change;
    std::vector<std::string> without_filters;
};

ReplayWords replay_words(const std::string& version)
{
    if (is_mariadb(version)) {
        return {
            "SLAVE",
            "CHANGE MASTER TO MASTER_HOST='none', MASTER_USE_GTID=no",
            {"SET GLOBAL replicate_do_db='', GLOBAL replicate_ignore_db='',"
             " GLOBAL replicate_do_table='', GLOBAL replicate_ignore_table='',"
             " GLOBAL replicate_wild_do_table='', GLOBAL replicate_wild_ignore_table=''"}};
    }
    const auto series = model::series_of_version(version).value_or(model::ServerSeries());
    const bool has_new_words = series.has(model::Capability::change_replication_source);
    return {
        has_new_words ? "REPLICA" : "SLAVE",
        has_new_words ? "CHANGE REPLICATION SOURCE TO SOURCE_HOST='none', SOURCE_AUTO_POSITION=0"
                      : "CHANGE MASTER TO MASTER_HOST='none', MASTER_AUTO_POSITION=0",
        {"CHANGE REPLICATION FILTER REPLICATE_DO_DB=(), REPLICATE_IGNORE_DB=(),"
         " REPLICATE_DO_TABLE=(), REPLICATE_IGNORE_TABLE=(), REPLICATE_WILD_DO_TABLE=(),"
         " REPLICATE_WILD_IGNORE_TABLE=(), REPLICATE_REWRITE_DB=()"}};
}

/// Takes the strict modes from the next statement of a relay log. Whether there was one.
bool relax_statement(const std::string& path, std::uint64_t offset)
{
    constexpr std::size_t largest_statement = 1 << 24;
    const auto file = open_guarded(path, O_RDWR);
    const auto read = [&](std::size_t size) {
        std::string bytes(std::min(size, largest_statement), '\0');
        const auto got =
            ::pread(file.get(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
        return std::cmp_equal(got, size) ? bytes : std::string();
    };
    // The events that begin a file and a transaction may be in front of the statement.
    for (int events = 0; events < 4 && file.get() >= 0; ++events) {
        const auto size =
            model::head_of_event(read(model::event_head_size)).value_or(model::EventHead()).size;
        if (const auto event = model::without_strict_mode(read(size))) {
            return std::cmp_equal(
                ::pwrite(file.get(), event->data(), size, static_cast<off_t>(offset)), size);
        }
        offset += size;
    }
    return false;
}

class Replay {
public:
    Replay(ScratchServer& scratch, db::Connection connection, const LogSpool& spool)
        : scratch_(scratch)
        , connection_(std::move(connection))
        , words_(replay_words(connection_.server_version()))
        , spool_(spool)
    {
    }

    /// `folder` is the scratch server's own, which that server sees at `seen_at`.
    Result<> begin(const std::string& folder, const std::string& seen_at)
    {
        // The server reads the index of its relay log anew when it is given a source.
        RETURN_IF_ERROR(connection_.execute(cat("RESET ", words_.replica, " ALL")));
        folder_ = folder;
        std::vector<std::string> names;
        std::string index;
        const auto place = [&](const std::string& file) {
            std::error_code failed;
            starts_.push_back(starts_.back() + std::filesystem::file_size(file, failed));
            names.push_back(cat("relay.", first_number + names.size()));
            index += cat(seen_at, "/", names.back(), "\n");
            return rename_file(file, cat(folder, "/", names.back()));
        };
        const auto start = [&] {
            const auto first = connection_.quoted(names.front());
            return run_statements(
                connection_,
                {cat(words_.change, ", RELAY_LOG_FILE=", first, ", RELAY_LOG_POS=4"),
                 cat("START ", words_.replica, " SQL_THREAD")});
        };
        RETURN_IF_ERROR(find_memory_tables());
        RETURN_IF_ERROR(for_each_step(spool_.files, place));
        RETURN_IF_ERROR(write_file(cat(folder, "/relay.index"), index));
        RETURN_IF_ERROR(run_statements(connection_, words_.without_filters));
        return start();
    }

    Result<> wait(const Stopped& stopped, const Tell& tell)
    {
        const auto on_bytes = progress_lines(tell, "replaying", starts_.back());
        std::uint64_t applied = 0;
        for (bool was_at_end = false;;) {
            if (scratch_.has_ended(replay_interval) || (stopped && stopped())) {
                return stopped && stopped() ? was_stopped() : failure(scratch_.errors());
            }
            const auto status = connection_.query(cat("SHOW ", words_.replica, " STATUS"));
            RETURN_IF_ERROR(status);
            const auto has = scratch_.replicated(Deadline::after(replay_answer_limit));
            RETURN_IF_ERROR(has);
            if (has->covers(spool_.end) || was_at_end) {
                return compare(*has);
            }
            if (const auto goes_on = look_at_applier(*status); !goes_on) {
                return Error{
                    goes_on.error().code,
                    cat(goes_on.error().message,
                        "; all before that can be restored with --to-gtid ",
                        has->of_writers().to_text())};
            }
            const auto now = std::max(applied, bytes_applied(*status));
            on_bytes(now - std::exchange(applied, now));
            was_at_end = applied >= starts_.back();
        }
    }

    Result<> end()
    {
        return run_statements(
            connection_, {cat("STOP ", words_.replica), cat("RESET ", words_.replica, " ALL")});
    }

private:
    /// Behind any file that the server has made by itself.
    static constexpr std::size_t first_number = 100001;

    static Error failure(std::string_view why)
    {
        return Error{Errc::tool_failed, cat("could not replay the logs: ", why)};
    }

    Result<> find_memory_tables()
    {
        const auto rows = connection_.query(
            "SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) AS name FROM information_schema.TABLES"
            " WHERE ENGINE='MEMORY' AND TABLE_SCHEMA <> 'information_schema'");
        for (std::size_t row = 0; rows && row < rows->size(); ++row) {
            memory_tables_.push_back(rows->text(row, "name"));
        }
        RETURN_IF_ERROR(rows);
        return {};
    }

    /// In a strict mode MariaDB makes an error of its warning that it ignores the DATA DIRECTORY of
    /// a new table. The writer has taken the statement, so that mode has nothing else to object to.
    bool relax_directory(const db::Rows& status)
    {
        constexpr std::string_view option_ignored = "1618";
        const auto file = std::filesystem::path(status.text(0, "Relay_Log_File")).filename();
        const auto& offset = status.text(0, "Relay_Log_Pos");
        const auto place = cat(file.string(), ":", offset);
        return status.text(0, "Last_SQL_Errno") == option_ignored &&
               std::exchange(relaxed_, place) != place &&
               relax_statement(
                   cat(folder_, "/", file.string()),
                   parse_number<std::uint64_t>(offset).value_or(0));
    }

    /// No copy has the rows of a MEMORY table, and none is there after a start: the applier goes on
    /// when it misses one. It has no such setting for single tables.
    Result<> look_at_applier(const db::Rows& status)
    {
        constexpr std::string_view row_not_found = "1032";
        if (status.text(0, "Slave_SQL_Running") == "Yes" ||
            status.text(0, "Replica_SQL_Running") == "Yes") {
            return {};
        }
        if (relax_directory(status)) {
            return connection_.execute(cat("START ", words_.replica, " SQL_THREAD"));
        }
        const auto& error = status.text(0, "Last_SQL_Error");
        const auto logged = cat(error, "; ", scratch_.errors());
        const bool misses_memory =
            status.text(0, "Last_SQL_Errno") == row_not_found &&
            std::ranges::any_of(memory_tables_, [&](const std::string& table) {
                return logged.contains(cat(" ", table, ";"));
            });
        if (!misses_memory) {
            const auto number = parse_number<int>(status.text(0, "Last_SQL_Errno")).value_or(0);
            constexpr int too_many_locks = 1206;
            return failure(
                error.empty()
                    ? logged
                    : cat(model::error_without_values(number, error),
                          " (error ",
                          number,
                          ")",
                          number == too_many_locks
                              ? "; give the temporary server a larger buffer pool with --memory"
                              : ""));
        }
        memory_tables_.clear();
        return run_statements(
            connection_,
            {cat("SET GLOBAL ", to_lower(words_.replica), "_exec_mode=IDEMPOTENT"),
             cat("START ", words_.replica, " SQL_THREAD")});
    }

    [[nodiscard]] std::uint64_t bytes_applied(const db::Rows& status) const
    {
        const auto& file = status.text(0, "Relay_Log_File");
        const auto number = parse_number<std::size_t>(file.substr(file.rfind('.') + 1)).value_or(0);
        const auto offset =
            parse_number<std::uint64_t>(status.text(0, "Relay_Log_Pos")).value_or(0);
        return number < first_number
                   ? 0
                   : starts_[std::min(number - first_number, starts_.size() - 1)] + offset;
    }

    [[nodiscard]] Result<> compare(const model::Transactions& has) const
    {
        return has.to_text() == spool_.end.to_text() ? Result<>()
                                                     : failure(
                                                           cat("the data ends at ",
                                                               has.to_text(),
                                                               ", but should end at ",
                                                               spool_.end.to_text(),
                                                               "; do not use this restored data"));
    }

    ScratchServer& scratch_;
    db::Connection connection_;
    ReplayWords words_;
    const LogSpool& spool_;
    std::string folder_;
    std::vector<std::uint64_t> starts_{0}; ///< the bytes before each file, and those of all
    std::string relaxed_; ///< the place of the last statement that was given a second try
    std::vector<std::string> memory_tables_;
};

} // namespace

Result<model::Transactions> replay_logs(
    const LocalServer& server,
    const std::string& directory,
    const LogSpool& spool,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped,
    const Tell& tell)
{
    const ScratchWish wish{
        .with_accounts = true,
        .arguments = replay_arguments,
        .memory = memory_for_copy(server, bytes_in_directory(directory))};
    auto scratch = ScratchServer::start(server, directory, stopped, wish);
    RETURN_IF_ERROR(scratch);
    auto connection = scratch->connect(Deadline::after(replay_answer_limit));
    RETURN_IF_ERROR(connection);
    const bool mariadb = is_mariadb(connection->server_version());
    const auto position = at_writer ? spool.end.without_closed_beyond(*at_writer) : spool.end;
    Replay replay(*scratch, std::move(*connection), spool);
    RETURN_IF_ERROR(replay.begin(
        cat(directory, "/", scratch_folder),
        cat(place_in_sandbox(server, directory), "/", scratch_folder)));
    RETURN_IF_ERROR(replay.wait(stopped, tell));
    RETURN_IF_ERROR(replay.end());
    RETURN_IF_ERROR(open_all_tables(*scratch, stopped));
    if (mariadb) {
        RETURN_IF_ERROR(place_mariadb(server, *scratch, directory, position));
    }
    RETURN_IF_ERROR(scratch->end());
    return position;
}

} // namespace mmm::copies
