// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/scratch_server.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/model/server/server_text.h"
#include "lib/model/server/server_version.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/host_files.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/table_inventory.h"

#include <fcntl.h>

#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds poll_interval{50};
constexpr milliseconds login_limit{5000};
constexpr milliseconds restart_limit{600000};

/// Everything that the option file may say and that is not meant for a server nobody shall reach,
/// beside another one that may run on this very host. "loose": for one family or some versions.
std::vector<std::string>
arguments_of(const LocalServer& server, const std::string& place, const ScratchWish& wish)
{
    const auto own = cat(place, "/", scratch_folder);
    const auto data = wish.data_folder.empty() ? place : cat(place, "/", wish.data_folder);
    std::vector<std::string> arguments{server.binary, cat("--defaults-file=", own, "/my.cnf")};
    const std::vector<std::string> apart{
        cat("--datadir=", data),
        cat("--socket=", own, "/socket"),
        cat("--pid-file=", own, "/pid"),
        cat("--log-error=", own, "/error.log"),
        cat("--tmpdir=", own),
        cat("--relay-log=", own, "/relay"),
        cat("--relay-log-index=", own, "/relay.index"),
        wish.with_accounts ? cat("--init-file=", own, "/account.sql") : "--init-file=/dev/null",
        wish.with_accounts ? "--skip-grant-tables=0" : "--skip-grant-tables",
        "--skip-networking",
        "--skip-log-bin",
        "--read-only=0",
        "--loose-super-read-only=0",
        "--loose-offline-mode=OFF",
        "--loose-persisted-globals-load=OFF",
        "--event-scheduler=OFF",
        "--general-log=0",
        "--slow-query-log=0",
        "--loose-skip-slave-start=1",
        "--loose-skip-replica-start=1",
        "--loose-mysqlx=OFF",
        "--loose-performance-schema=ON", // MySQL tells there where a clone was taken
        "--innodb-data-home-dir=",
        "--innodb-log-group-home-dir=./",
        "--loose-innodb-undo-directory=./",
        "--loose-innodb-directories=",
        cat("--loose-aria-log-dir-path=", data),
        "--loose-innodb-tmpdir=",
        cat("--loose-slave-load-tmpdir=", own),
        cat("--loose-replica-load-tmpdir=", own),
        cat("--innodb-buffer-pool-size=", wish.memory),
        "--loose-innodb-buffer-pool-instances=1", // MySQL rounds the size of each one up
        "--loose-innodb-buffer-pool-load-at-startup=OFF",
        "--loose-innodb-buffer-pool-dump-at-shutdown=OFF"};
    // Statistics that nobody reads would take 230 MB.
    for (const auto* table :
         {"digests",
          "error",
          "accounts",
          "hosts",
          "users",
          "events-statements-history",
          "events-statements-history-long",
          "events-stages-history-long",
          "events-waits-history-long",
          "events-transactions-history-long"}) {
        arguments.push_back(cat("--loose-performance-schema-", table, "-size=0"));
    }
    // MySQL 5.6 has GTIDs only with a binary log, and does not start without.
    const auto gtid =
        needs_log_for_gtids(server)
            ? std::vector<std::string>{"--gtid-mode=OFF", "--enforce-gtid-consistency=OFF"}
            : std::vector<std::string>{};
    for (const auto& more : {apart, gtid, wish.arguments}) {
        arguments.append_range(more);
    }
    return arguments;
}

/// The password has all that a plugin for their strength may ask for.
db::Account new_account()
{
    return {cat("mmm_tmp_", random_word(8)), cat(random_word(), "-_+aaAA11")};
}

/// Also those of servers that were killed on a copy which is still used.
Result<> drop_scratch_accounts(db::Connection& connection)
{
    const auto rows = connection.query(
        "SELECT User AS name FROM mysql.user WHERE Host = 'localhost' AND "
        "LEFT(User, 8) = 'mmm_tmp_' AND LENGTH(User) = 16");
    RETURN_IF_ERROR(rows);
    std::vector<std::string> accounts;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        accounts.push_back(cat(connection.quoted(rows->text(row, "name")), "@'localhost'"));
    }
    return run_statements(
        connection, {"SET SESSION sql_log_bin=0", cat("DROP USER ", join(accounts, ", "))});
}

std::string account_statements(const db::Account& account)
{
    return cat(
        "SET SESSION sql_log_bin=0;\nCREATE USER '",
        account.user,
        "'@'localhost' IDENTIFIED BY '",
        account.password,
        "';\nGRANT ALL ON *.* TO '",
        account.user,
        "'@'localhost' WITH GRANT OPTION;\n");
}

/// The copying tools put a table with a DATA DIRECTORY beside the others, and note its old place.
/// That is the file of a running server: so the note goes, and the place is hidden.
Result<> adopt_tables(const std::string& directory, Sandbox& sandbox)
{
    const auto inventory = read_inventory(directory);
    RETURN_IF_ERROR(inventory);
    return for_each_step(inventory->elsewhere, [&](const auto& table) {
        const auto folder = std::filesystem::path(table.second).parent_path();
        if (folder.is_absolute() && !contains(sandbox.hidden, folder.string())) {
            sandbox.hidden.push_back(folder);
        }
        return remove_tree(
            std::filesystem::path(cat(directory, "/", table.first)).replace_extension(".isl"));
    });
}

/// Of a transaction that was being committed when the copy was taken, the copy may have the first
/// half. Whether it counts a server finds in its binary log, which no copy has (MariaDB's
/// MDEV-36025: so with most copies of a replica that applies in parallel). It does not count: the
/// copy's position is before it, and replication brings it again.
constexpr std::string_view advice_on_half_commits = "--tc-heuristic-recover";
constexpr auto take_back_half_commits = "--tc-heuristic-recover=ROLLBACK";

} // namespace

ScratchServer::ScratchServer(
    std::string folder, Fd opened, db::Account account, ChildProgram program)
    : folder_(std::move(folder))
    , opened_(std::move(opened))
    , account_(std::move(account))
    , program_(std::move(program))
{
}

ScratchServer::~ScratchServer()
{
    if (!opened_.valid()) {
        return;
    }
    {
        const auto killed = std::move(program_);
    }
    static_cast<void>(remove_tree(folder_));
}

Result<ScratchServer> ScratchServer::start(
    const LocalServer& server,
    const std::string& directory,
    const Stopped& stopped,
    const ScratchWish& wish)
{
    std::string logged;
    auto started = start_once(server, directory, stopped, wish, logged);
    if (started || !logged.contains(advice_on_half_commits)) {
        return started;
    }
    auto taking_back = wish;
    taking_back.arguments.emplace_back(take_back_half_commits);
    auto recovered = start_once(server, directory, stopped, taking_back, logged);
    if (recovered || recovered.error().code != Errc::tool_failed) {
        return recovered;
    }
    // Some versions end when they have done it ("Can't init tc log"), and want to be started anew.
    return start_once(server, directory, stopped, wish, logged);
}

Result<ScratchServer> ScratchServer::start_with_engines(
    const LocalServer& server,
    const std::string& directory,
    const Stopped& stopped,
    ScratchWish wish)
{
    auto scratch = start(server, directory, stopped, wish);
    RETURN_IF_ERROR(scratch);
    auto connection = scratch->connect(Deadline::after(restart_limit));
    const auto plugins =
        connection ? connection->query("SELECT name FROM mysql.plugin") : connection.error();
    if (!plugins || plugins->empty()) {
        RETURN_IF_ERROR(plugins);
        return scratch;
    }
    RETURN_IF_ERROR(scratch->end());
    wish.with_accounts = true;
    return start(server, directory, stopped, wish);
}

Result<ScratchServer> ScratchServer::start_once(
    const LocalServer& server,
    const std::string& directory,
    const Stopped& stopped,
    const ScratchWish& wish,
    std::string& logged)
{
    auto sandbox = sandbox_for(server, directory);
    RETURN_IF_ERROR(sandbox);
    const auto options = read_loose_option_file(server);
    RETURN_IF_ERROR(options);
    auto folder = cat(directory, "/", scratch_folder);
    auto account = wish.with_accounts ? new_account() : db::Account{"root", ""};
    auto ready = run_steps(
        {[&] { return make_directory_of(server.user, folder); },
         [&] { return write_file(cat(folder, "/my.cnf"), *options); },
         [&] { return lend_host_files(server, directory); },
         [&] { return adopt_tables(directory, *sandbox); },
         [&] {
             return wish.with_accounts
                        ? write_file(cat(folder, "/account.sql"), account_statements(account))
                        : Result<>();
         }});
    RETURN_IF_ERROR(ready);
    auto opened = open_guarded(folder, O_PATH | O_DIRECTORY);
    auto program =
        !opened.valid()
            ? system_error(cat("open \"", folder, "\""))
            : ChildProgram::start(
                  {.argv = arguments_of(server, place_in_sandbox(server, directory), wish),
                   .user = server.user,
                   .sandbox = std::move(*sandbox)});
    RETURN_IF_ERROR(program);
    ScratchServer scratch(
        std::move(folder), std::move(opened), std::move(account), std::move(*program));
    ready = scratch.wait_until_ready(stopped);
    if (!ready) {
        logged = scratch.errors();
        return ready.error();
    }
    return scratch;
}

Result<> ScratchServer::wait_until_ready(const Stopped& stopped)
{
    for (;;) {
        const auto connection = connect(Deadline::after(login_limit));
        if (connection) {
            return {};
        }
        if (has_ended(poll_interval)) {
            const auto ended = program_.wait({});
            const auto logged = errors();
            return Error{
                Errc::tool_failed,
                cat("the server does not start on the copy: ",
                    logged.empty() && ended ? last_lines(ended->said) : logged)};
        }
        if (connection.error().code != Errc::unreachable &&
            connection.error().code != Errc::timeout) {
            return Error{Errc::tool_failed, cat(connection.error().message, "; ", errors())};
        }
        if (stopped && stopped()) {
            return was_stopped();
        }
    }
}

bool ScratchServer::has_ended(std::chrono::milliseconds moment)
{
    return program_.has_ended(moment);
}

std::string ScratchServer::errors() const
{
    constexpr std::string_view mark = "[ERROR]";
    std::string errors;
    const auto lines = split(read_guarded(cat(folder_, "/error.log")), "\n");
    for (const auto& line : lines) {
        if (const auto found = line.find(mark); found != std::string::npos) {
            errors +=
                cat(errors.empty() ? "" : "; ",
                    model::message_without_rows(trim(line.substr(found + mark.size()))));
        }
    }
    return errors.empty() && !lines.empty() ? model::message_without_rows(lines.back()) : errors;
}

std::string ScratchServer::socket() const
{
    return cat(folder_, "/socket");
}

/// The path itself may be longer than the address of a socket can be.
db::Endpoint ScratchServer::endpoint() const
{
    db::Endpoint endpoint;
    endpoint.socket = cat("/proc/self/fd/", opened_.get(), "/socket");
    return endpoint;
}

Result<db::Connection> ScratchServer::connect(Deadline deadline) const
{
    return connect_as(account_, deadline);
}

Result<db::Connection>
ScratchServer::connect_as(const db::Account& account, Deadline deadline) const
{
    return db::Connection::open(endpoint(), account, deadline);
}

Result<std::unique_ptr<db::Server>> ScratchServer::connect_server(Deadline deadline) const
{
    return db::connect_server(endpoint(), account_, deadline);
}

Result<model::Transactions> ScratchServer::replicated(Deadline deadline) const
{
    auto connection = connect(deadline);
    RETURN_IF_ERROR(connection);
    const auto rows = connection->query(
        cat("SELECT @@global.",
            is_mariadb(connection->server_version()) ? "gtid_slave_pos" : "gtid_executed",
            " AS position"));
    RETURN_IF_ERROR(rows);
    return model::Transactions::parse(rows->text(0, "position"));
}

Result<> ScratchServer::end(std::chrono::milliseconds patience)
{
    if (!account_.password.empty()) {
        auto connection = connect(Deadline::after(patience));
        RETURN_IF_ERROR(connection);
        RETURN_IF_ERROR(drop_scratch_accounts(*connection));
    }
    const auto ended = program_.end(patience);
    RETURN_IF_ERROR(ended);
    if (ended->exit_status != 0) {
        return Error{
            Errc::tool_failed,
            cat("the temporary server that checked the copy did not shut down cleanly, so the copy "
                "must not be used: ",
                errors())};
    }
    opened_.reset();
    return remove_tree(folder_);
}

} // namespace mmm::copies
