// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/server_files.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/tools/copies/secret_options.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace mmm::copies {

namespace {

constexpr std::chrono::milliseconds defaults_limit{10000};

constexpr std::array<std::string_view, 8> data_options{
    "innodb_data_home_dir",
    "innodb_log_group_home_dir",
    "innodb_undo_directory",
    "aria_log_dir_path",
    "rocksdb_datadir",
    "rocksdb_wal_dir",
    "tokudb_data_dir",
    "tokudb_log_dir"};

/// Where the program has its own files, and what is fixed for good when data is made.
constexpr std::array<std::string_view, 7> options_for_good{
    "basedir",
    "lc_messages_dir",
    "character_sets_dir",
    "plugin_dir",
    "innodb_page_size",
    "innodb_data_file_path",
    "lower_case_table_names"};

struct Option {
    std::string name; ///< with "_" throughout, as servers read "-" and "_" alike
    std::string value;
};

Option option_in(std::string_view argument)
{
    argument.remove_prefix(std::min(argument.find_first_not_of('-'), argument.size()));
    const auto equals = argument.find('=');
    Option option{std::string(argument.substr(0, equals)), {}};
    std::ranges::replace(option.name, '-', '_');
    if (option.name.starts_with("loose_")) {
        option.name.erase(0, 6);
    }
    if (equals != std::string_view::npos) {
        option.value = argument.substr(equals + 1);
    }
    return option;
}

bool names_a_key(std::string_view option)
{
    return option.find("key") != std::string_view::npos ||
           option.find("ssl_") != std::string_view::npos;
}

/// A server puts the number of a file in place of the ending: "mysql-bin.log", "mysql-bin.000001".
std::string without_ending(const std::string& path)
{
    return std::filesystem::path(path).replace_extension().string();
}

/// A server that is not told the name takes that of its pid file.
std::string default_log(const std::string& pid_file)
{
    return cat(std::filesystem::path(pid_file).stem().string(), "-bin");
}

Result<std::string> read_defaults(const LocalServer& server)
{
    const auto defaults = run_program(
        {server.binary, cat("--defaults-file=", server.config), "--print-defaults"},
        Deadline::after(defaults_limit));
    RETURN_IF_ERROR(defaults);
    if (defaults->exit_status != 0) {
        return Error{
            Errc::tool_failed,
            cat("could not read \"", server.config, "\": ", trim(defaults->standard_error))};
    }
    return defaults->standard_output;
}

/// `option` is without its leading dashes.
std::string loose_line(std::string_view option)
{
    const auto equals = option.find('=');
    const auto name = option.substr(0, equals);
    const auto prefix = name.starts_with("loose-") || name.starts_with("loose_") ? "" : "loose-";
    if (equals == std::string_view::npos) {
        return cat(prefix, name, "\n");
    }
    return cat(prefix, name, "=", option_value(option.substr(equals + 1)), "\n");
}

} // namespace

std::string within_datadir(std::string_view path, std::string_view datadir)
{
    while (datadir.ends_with('/')) {
        datadir.remove_suffix(1);
    }
    if (path.starts_with(datadir) && path.substr(datadir.size()).starts_with('/')) {
        path.remove_prefix(datadir.size());
        path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
    } else if (path == datadir) {
        path = {};
    }
    while (path.starts_with("./")) {
        path.remove_prefix(2);
    }
    return std::string(path);
}

ServerFiles server_files_in(std::string_view defaults, const LocalServer& server)
{
    auto arguments = split(defaults);
    const auto& more = server.additional_parameters;
    arguments.insert(arguments.end(), more.begin(), more.end());
    ServerFiles files;
    for (const auto& argument : arguments) {
        const auto [name, value] = option_in(argument);
        const auto path = within_datadir(value, server.datadir);
        if (name == "log_bin") {
            files.binary_log = path.empty() ? default_log(server.pid_file) : without_ending(path);
        } else if (name == "skip_log_bin") {
            files.binary_log.clear();
        } else if (name == "relay_log") {
            files.relay_log = without_ending(path);
        } else if (name == "log_bin_index") {
            files.binary_index = without_ending(path);
        } else if (name == "relay_log_index") {
            files.relay_index = without_ending(path);
        } else if (name == "plugin_dir") {
            files.plugin_directory = value;
        } else if (name == "tmpdir") {
            files.temporary_directory = path;
        } else if (name == "keyring_file_data" || name == "keyring_encrypted_file_data") {
            files.keyrings.push_back(path);
        } else if (names_a_key(name)) {
            constexpr std::string_view of_a_file = "FILE:"; // file_key_management_filekey
            files.keys.push_back(within_datadir(
                value.substr(value.starts_with(of_a_file) ? of_a_file.size() : 0), server.datadir));
        } else if (
            std::ranges::find(data_options, name) != data_options.end() && path.starts_with('/')) {
            files.data_elsewhere.push_back(cat(name, "=", value));
        }
    }
    return files;
}

std::vector<std::string> options_of_empty_server(std::string_view defaults)
{
    std::vector<std::string> options;
    for (const auto& argument : split(defaults)) {
        const auto [name, value] = option_in(argument);
        if (std::ranges::find(options_for_good, name) != options_for_good.end()) {
            options.push_back(cat("--", name, "=", value));
        }
    }
    return options;
}

Result<ServerFiles> read_server_files(const LocalServer& server)
{
    const auto defaults = read_defaults(server);
    RETURN_IF_ERROR(defaults);
    return server_files_in(*defaults, server);
}

Result<std::string> read_plugin_directory(const LocalServer& server)
{
    const auto options = read_options_of_empty_server(server);
    RETURN_IF_ERROR(options);
    // Without the option file, by which the program would open the logs of the running server.
    std::vector<std::string> argv{server.binary, "--no-defaults"};
    argv.insert(argv.end(), options->begin(), options->end());
    argv.insert(argv.end(), {"--verbose", "--help"});
    const auto help = run_program_as(server.user, argv, Deadline::after(defaults_limit));
    RETURN_IF_ERROR(help);
    constexpr std::string_view label = "plugin-dir ";
    for (const auto& line : split(help->standard_output, "\n")) {
        if (line.starts_with(label)) {
            return std::string(trim(std::string_view(line).substr(label.size())));
        }
    }
    return Error{
        Errc::tool_failed,
        cat(server.binary, " does not tell where its plugins are; set plugin_dir in my.cnf")};
}

std::string loose_option_file(std::string_view defaults, const std::vector<std::string>& further)
{
    // Behind a heading, each option is printed without quotes, and with a blank behind it.
    constexpr std::string_view separator = " --";
    const auto printed = cat(" ", trim(defaults.substr(defaults.find('\n') + 1)));
    std::string text = "[mysqld]\n";
    for (auto at = printed.find(separator); at != std::string::npos;) {
        const auto begin = at + separator.size();
        at = printed.find(separator, begin);
        while (at != std::string::npos && printed.compare(at + separator.size(), 1, " ") == 0) {
            at = printed.find(separator, at + 1); // a comment in a value that is SQL
        }
        text += loose_line(std::string_view(printed).substr(begin, at - begin));
    }
    for (const auto& argument : further) {
        text += argument.starts_with("--") ? loose_line(std::string_view(argument).substr(2)) : "";
    }
    return text;
}

Result<std::string> read_loose_option_file(const LocalServer& server)
{
    const auto defaults = read_defaults(server);
    RETURN_IF_ERROR(defaults);
    return loose_option_file(*defaults, server.additional_parameters);
}

Result<std::vector<std::string>> read_options_of_empty_server(const LocalServer& server)
{
    const auto defaults = read_defaults(server);
    RETURN_IF_ERROR(defaults);
    return options_of_empty_server(*defaults);
}

} // namespace mmm::copies
