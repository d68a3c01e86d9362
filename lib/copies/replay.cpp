// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/copies/replay.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/copies/child_program.h"
#include "lib/copies/client_programs.h"
#include "lib/copies/copy.h"
#include "lib/copies/file_moves.h"
#include "lib/copies/scratch_server.h"
#include "lib/db/server.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <string_view>

namespace mmm::copies {

namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds last_answer{600000};
constexpr std::string_view replay_log = "mmm-replay";

bool is_mariadb(const std::string& version)
{
    return version.find("MariaDB") != std::string::npos;
}

std::vector<std::string> reader_arguments(
    const std::string& program,
    bool mariadb,
    const model::CopyPosition& position,
    const std::vector<std::string>& logs,
    const ReplayEnd& end)
{
    std::vector<std::string> argv{program, "--no-defaults"};
    const auto from = position.transactions.to_text();
    if (mariadb) {
        argv.push_back(cat("--start-position=", from));
        if (!end.gtid.empty()) {
            argv.push_back(cat("--stop-position=", end.gtid));
        }
    } else {
        argv.push_back(cat("--exclude-gtids=", from));
        if (!end.gtid.empty()) {
            argv.push_back(cat("--include-gtids=", end.gtid));
        }
    }
    if (!end.time.empty()) {
        argv.push_back(cat("--stop-datetime=", end.time));
    }
    argv.insert(argv.end(), logs.begin(), logs.end());
    return argv;
}

/// By its first bytes; the second are those of an encrypted one.
bool is_binary_log(const std::string& path)
{
    std::array<char, 4> first{};
    std::ifstream file(path, std::ios::binary);
    file.read(first.data(), first.size());
    const std::string_view magic(first.data(), first.size());
    return file && (magic == "\xfe"
                             "bin" ||
                    magic == "\xfd"
                             "bin");
}

/// One program writes what the other one executes. A failure of the second ends the first.
Result<>
execute(std::vector<std::string> reader, std::vector<std::string> client, const Stopped& stopped)
{
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
        return system_error("create a pipe");
    }
    Fd out(ends[0]);
    Fd in(ends[1]);
    auto executing = ChildProgram::start({.argv = std::move(client), .input = out.get()});
    if (!executing) {
        return std::move(executing).error();
    }
    out.reset();
    const auto read = run_to_end({.argv = std::move(reader), .output = in.get()}, stopped);
    in.reset();
    const auto done = executing->wait(stopped);
    if (!done) {
        return done.error();
    }
    if (done->exit_status != 0) {
        return Error{Errc::tool_failed, cat("could not replay the logs: ", done->said)};
    }
    return read;
}

Result<model::CopyPosition>
position_after(const ScratchServer& scratch, const model::CopyPosition& before)
{
    auto agent = scratch.connect_server(Deadline::after(last_answer));
    const auto facts =
        agent ? (*agent)->read_facts() : Result<model::ServerFacts>(std::move(agent).error());
    if (!facts) {
        return facts.error();
    }
    auto after = before;
    after.transactions = before.transactions.merged_with(facts->executed);
    return after;
}

} // namespace

Result<std::vector<std::string>> logs_in(const std::string& directory)
{
    std::vector<std::string> logs;
    std::error_code failed;
    for (fs::directory_iterator entry(directory, failed);
         !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        // A relay log is of the same kind, and has the same transactions.
        if (is_binary_log(entry->path().string()) &&
            entry->path().filename().string().find("relay") == std::string::npos) {
            logs.push_back(entry->path().string());
        }
    }
    if (failed || logs.empty()) {
        return Error{Errc::bad_on_this_host, cat("there is no binary log in \"", directory, "\"")};
    }
    std::ranges::sort(logs);
    return logs;
}

Result<model::CopyPosition> replay_logs(
    const LocalServer& server,
    const std::string& directory,
    const model::CopyPosition& position,
    const std::vector<std::string>& logs,
    const ReplayEnd& end,
    const Stopped& stopped)
{
    const auto last = model::Transactions::parse(end.gtid);
    if (!end.gtid.empty() && last && last->within(position.transactions)) {
        return position; // the copy ends right there
    }
    const auto programs = find_client_programs(server);
    if (!programs) {
        return programs.error();
    }
    // With a binary log of its own the server counts what it is told of.
    auto scratch = ScratchServer::start(
        server,
        directory,
        stopped,
        {cat("--log-bin=", replay_log),
         cat("--log-bin-index=", replay_log, ".index"),
         "--binlog-format=ROW"});
    if (!scratch) {
        return std::move(scratch).error();
    }
    const auto connection = scratch->connect(Deadline::after(last_answer));
    if (!connection) {
        return connection.error();
    }
    const bool mariadb = is_mariadb(connection->server_version());
    auto begin = position;
    if (mariadb) {
        const auto replicated = scratch->replicated(Deadline::after(last_answer));
        if (!replicated) {
            return replicated.error();
        }
        begin.transactions = begin.transactions.merged_with(*replicated);
    }
    auto done = execute(
        reader_arguments(programs->log_reader, mariadb, begin, logs, end),
        {programs->client, "--no-defaults", cat("--socket=", scratch->socket()), "--user=root"},
        stopped);
    auto after = done ? position_after(*scratch, begin)
                      : Result<model::CopyPosition>(std::move(done).error());
    if (!after) {
        return after;
    }
    if (auto ended = scratch->end(Deadline::after(last_answer)); !ended) {
        return std::move(ended).error();
    }
    for (fs::directory_iterator entry(directory); entry != fs::directory_iterator(); ++entry) {
        if (entry->path().filename().string().starts_with(replay_log)) {
            if (auto removed = remove_tree(entry->path().string()); !removed) {
                return std::move(removed).error();
            }
        }
    }
    auto noted = note_position(directory, *after);
    return noted ? after : Result<model::CopyPosition>(std::move(noted).error());
}

} // namespace mmm::copies
