// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/running_server.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/setup/server_survey.h"

namespace mmm::config_tool {

namespace {

/// The server's default for sql_select_limit would cut the answers.
constexpr std::string_view session_of_root =
    "SET sql_select_limit = 1000000, sql_big_selects = 1, sql_mode = '';\n";

/// No option undoes a "verbose" in root's option files, with which the client prints each
/// statement between two rules.
std::string without_echoes(std::string answer)
{
    constexpr std::string_view opening = "--------------\n";
    constexpr std::string_view closing = "\n--------------\n\n";
    for (auto start = answer.find(opening); start != std::string::npos;
         start = answer.find(opening, start)) {
        const auto end = answer.find(closing, start);
        if (end == std::string::npos) {
            break;
        }
        answer.erase(start, end + closing.size() - start);
    }
    return answer;
}

} // namespace

Result<std::string> run_as_root(
    ThisHost& host, const std::string& client, std::string_view statements, bool column_names)
{
    std::vector<std::string> argv{
        client, "--batch", column_names ? "--column-names" : "--skip-column-names"};
    for (const auto& option :
         split("table vertical html xml raw force safe-updates show-warnings")) {
        argv.push_back(cat("--skip-", option));
    }
    argv.insert(argv.end(), {"--host=localhost", "--delimiter=;", "--init-command=DO 0"});
    const auto answer = host.run(argv, statements);
    RETURN_IF_ERROR(answer);
    return without_echoes(*answer);
}

Result<std::string>
ask_as_root(ThisHost& host, const std::string& client, const std::string& statement)
{
    return run_as_root(host, client, cat(session_of_root, statement));
}

Result<db::Rows>
rows_as_root(ThisHost& host, const std::string& client, const std::string& statement)
{
    const auto answer = run_as_root(host, client, cat(session_of_root, statement), true);
    RETURN_IF_ERROR(answer);
    return rows_in(split(*answer, "\n"));
}

Result<RunningServer> ask_running_server(ThisHost& host, const std::string& client)
{
    const auto answer = ask_as_root(host, client, "SHOW GLOBAL VARIABLES");
    RETURN_IF_ERROR(answer);
    const auto rows = rows_in(split(cat("name\tvalue\n", *answer), "\n"));
    RunningServer server;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        server.variables[rows.text(row, "name")] = rows.text(row, "value");
    }
    const auto file = server.variables.find("pid_file");
    const auto pid = file == server.variables.end()
                         ? std::nullopt
                         : parse_number<int>(trim(host.read(file->second).value_or("")));
    if (pid) {
        auto words = split(host.read(cat("/proc/", *pid, "/cmdline")).value_or(""), {"\0", 1});
        std::erase_if(words, [](const std::string& word) { return !word.starts_with("--"); });
        server.command_line = model::list_options({}, words);
    }
    return server;
}

} // namespace mmm::config_tool
