// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/server_places.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/server_options.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/running_server.h"

#include <algorithm>
#include <initializer_list>
#include <tuple>

namespace mmm::config_tool {

namespace {

// The agent's defaults, which are Debian's.
constexpr const char* usual_option_file = "/etc/mysql/my.cnf";
constexpr const char* usual_program = "/usr/sbin/mysqld";
constexpr const char* usual_datadir = "/var/lib/mysql";
constexpr const char* usual_socket = "/run/mysqld/mysqld.sock";
constexpr const char* usual_pid_file = "/run/mysqld/mysqld.pid";
/// Compiled into the servers and clients of all RPMs.
constexpr const char* socket_of_rpms = "/var/lib/mysql/mysql.sock";

std::string first_present(ThisHost& host, std::initializer_list<const char*> paths)
{
    const auto* found =
        std::ranges::find_if(paths, [&](const char* path) { return host.exists(path); });
    return found == paths.end() ? "" : *found;
}

std::string plain_path(std::string_view path)
{
    constexpr std::string_view var = "/var";
    path = path.starts_with("/var/run/") ? path.substr(var.size()) : path;
    return std::string(path.substr(0, path.find_last_not_of('/') + 1));
}

/// The last value of an option, if that is an absolute path.
std::string
place_in(const model::OptionList& options, std::string_view name, const std::string& otherwise)
{
    const auto found = model::last_value(options, name).value_or("");
    return plain_path(found.starts_with('/') ? found : otherwise);
}

/// Newer packages of MariaDB have another one than /var/lib/mysql, and no option file names it.
std::string compiled_datadir(ThisHost& host, const std::string& program)
{
    for (const auto& line :
         split(host.run({program, "--no-defaults", "--verbose", "--help"}).value_or(""), "\n")) {
        if (const auto words = split(line); words.size() == 2 && words[0] == "datadir") {
            return words[1];
        }
    }
    return usual_datadir;
}

std::string
described_or(const model::MmmValues& described, std::string_view directive, const char* usual)
{
    return described.given(directive) ? described.text(directive) : usual;
}

} // namespace

std::string lines_for_places(ThisHost& host, const model::MmmConfig& given)
{
    const auto option_file = first_present(host, {usual_option_file, "/etc/my.cnf"});
    const auto program = first_present(
        host,
        {usual_program, "/usr/libexec/mysqld", "/usr/sbin/mariadbd", "/usr/libexec/mariadbd"});
    if (option_file.empty() || program.empty()) {
        return {};
    }
    const bool is_debian = option_file == usual_option_file;
    auto options = model::list_options(
        host.run({program, cat("--defaults-file=", option_file), "--print-defaults"}).value_or(""));
    // The running server knows best: its unit may name places, too.
    const auto installation = find_installation(host);
    const auto root = installation ? find_root_login(host, *installation) : installation.error();
    const auto running = root ? ask_running_server(host, *root) : root.error();
    for (const auto& [name, value] : running.value_or({}).variables) {
        if (name == "datadir" || name == "socket" || (name == "port" && value != "0")) {
            options.push_back({name, value, name});
        }
    }
    std::string lines;
    const auto add =
        [&](std::string_view directive, const std::string& place, std::string_view usual) {
            constexpr std::size_t width = 24;
            const bool is_given = std::ranges::any_of(
                given.hosts, [&](const model::MmmValues& each) { return each.given(directive); });
            if (place != usual && !is_given) {
                lines +=
                    cat("    ", directive, std::string(width - directive.size(), ' '), place, "\n");
            }
        };
    add("mysql_cnf", option_file, usual_option_file);
    add("mysql_binary", program, is_debian ? usual_program : ""); // our RPMs have another default
    add("mysql_datadir",
        place_in(options, "datadir", compiled_datadir(host, program)),
        usual_datadir);
    add("mysql_socket",
        place_in(options, "socket", is_debian ? usual_socket : socket_of_rpms),
        usual_socket);
    add("mysql_pidfile", place_in(options, "pid_file", usual_pid_file), usual_pid_file);
    add("mysql_port", model::last_value(options, "port").value_or("3306"), "3306");
    return lines;
}

std::string option_file_of(const model::MmmValues& described)
{
    return described_or(described, "mysql_cnf", usual_option_file);
}

std::string program_of(const model::MmmValues& described)
{
    return described_or(described, "mysql_binary", usual_program);
}

Result<std::string> read_defaults(ThisHost& host, const model::MmmValues& described)
{
    return host.run(
        {program_of(described),
         cat("--defaults-file=", option_file_of(described)),
         "--print-defaults"});
}

Result<>
check_places(ThisHost& host, const model::MmmValues& described, model::ServerOptions variables)
{
    const auto& socket = variables["socket"];
    const auto& datadir = variables["datadir"];
    if (const auto& port = variables["port"];
        !port.empty() && port != "0" && port != described.text("mysql_port")) {
        return Error{
            Errc::bad_on_this_host,
            cat("the server listens on port ",
                port,
                ", and the cluster would use ",
                described.text("mysql_port"),
                "; give all servers one port, and write it as mysql_port into <host default> of "
                "cluster.conf")};
    }
    for (const auto& [directive, found, usual] :
         {std::tuple{"mysql_socket", plain_path(socket), usual_socket},
          std::tuple{"mysql_datadir", plain_path(datadir), usual_datadir}}) {
        const auto expected = described_or(described, directive, usual);
        if (found.starts_with('/') && found != expected &&
            !host.run({"test", found, "-ef", expected})) {
            return Error{
                Errc::bad_on_this_host,
                cat("the server uses ",
                    found,
                    ", and the cluster would use ",
                    expected,
                    "; write \"",
                    directive,
                    " ",
                    found,
                    "\" into <host default> of the configuration file on every host")};
        }
    }
    return {};
}

bool includes_settings(std::string_view option_file, const std::string& path)
{
    const auto included = model::includes_in(option_file);
    return contains(included.files, path) ||
           std::ranges::contains(included.directories, path.substr(0, path.rfind('/')), plain_path);
}

} // namespace mmm::config_tool
