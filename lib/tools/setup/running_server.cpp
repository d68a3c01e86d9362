// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/running_server.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <ranges>

namespace mmm::config_tool {

Result<ServerLogin> find_root_login(ThisHost& host, const Installation& installation)
{
    // MySQL's program also reads the login paths, and hides passwords without --show.
    const auto printed = host.run(split(
        installation.client == "mariadb"
            ? "my_print_defaults client client-server client-mariadb mysql mariadb-client"
            : "my_print_defaults --show client mysql"));
    RETURN_IF_ERROR(printed);
    const auto options = model::list_options({}, split(*printed, "\n"));
    const auto sockets = split("/run/mysqld/mysqld.sock /var/lib/mysql/mysql.sock /tmp/mysql.sock");
    const auto usual =
        std::ranges::find_if(sockets, [&](const auto& path) { return host.exists(path); });
    ServerLogin login;
    login.endpoint.socket = model::last_value(options, "socket")
                                .value_or(usual == sockets.end() ? sockets.front() : *usual);
    login.endpoint.connect_limit = std::chrono::seconds(30);
    login.account = {
        model::last_value(options, "user").value_or("root"),
        model::last_value(options, "password").value_or("")};
    return login;
}

Result<> run_script(ThisHost& host, const ServerLogin& login, std::string_view script)
{
    using namespace std::string_view_literals;
    std::vector<std::string> statements;
    for (const auto statement : std::views::split(script, ";\n"sv)) {
        if (!statement.empty()) {
            statements.emplace_back(std::string_view(statement));
        }
    }
    RETURN_IF_ERROR(host.ask_server(login, statements));
    return {};
}

Result<db::Rows> ask_rows(ThisHost& host, const ServerLogin& login, const std::string& statement)
{
    auto answers = host.ask_server(login, {statement});
    RETURN_IF_ERROR(answers);
    return std::move(answers->front());
}

Result<std::vector<std::string>>
ask_values(ThisHost& host, const ServerLogin& login, const std::string& statement)
{
    const auto rows = ask_rows(host, login, statement);
    RETURN_IF_ERROR(rows);
    std::vector<std::string> values;
    values.reserve(rows->size());
    for (std::size_t row = 0; row < rows->size(); ++row) {
        values.push_back(rows->at(row).front().value_or(""));
    }
    return values;
}

Result<RunningServer> ask_running_server(ThisHost& host, const ServerLogin& root)
{
    const auto rows = ask_rows(host, root, "SHOW GLOBAL VARIABLES");
    RETURN_IF_ERROR(rows);
    RunningServer server;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        server.variables[rows->first_text(row)] = rows->at(row).back().value_or("");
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
