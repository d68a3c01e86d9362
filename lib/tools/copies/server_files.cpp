// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/server_files.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/node/read_options.h"
#include "lib/tools/copies/secret_options.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace mmm::copies {

namespace {

constexpr std::chrono::milliseconds defaults_limit{10000};

/// Where the program has its own files, and what is fixed for good when data is made.
constexpr std::array<std::string_view, 7> options_for_good{
    "basedir",
    "lc_messages_dir",
    "character_sets_dir",
    "plugin_dir",
    "innodb_page_size",
    "innodb_data_file_path",
    "lower_case_table_names"};

/// A copy has all its files at its top. It may also lack the tables of time zones.
constexpr std::array<std::string_view, 4> options_not_for_copies{
    "innodb_doublewrite_dir",
    "innodb_temp_tablespaces_dir",
    "innodb_temp_data_file_path",
    "default_time_zone"};

std::string value_for_copy(std::string_view name, const std::string& value)
{
    return name == "innodb_data_file_path" ? model::without_directories(value) : value;
}

bool names_a_key(std::string_view option)
{
    return option.contains("key") || option.contains("ssl_");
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

Result<model::OptionList> options_of(const LocalServer& server)
{
    return mysql::read_server_options(server.binary, server.config, server.additional_parameters);
}

} // namespace

ServerFiles server_files_in(const model::OptionList& options, const LocalServer& server)
{
    ServerFiles files;
    for (const auto& option : options) {
        const auto& name = option.name;
        const auto value = option.value.value_or("");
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
        }
    }
    files.homes = config::data_homes(model::by_name(options), server.datadir);
    files.data_elsewhere = model::data_outside(model::by_name(options), server.datadir);
    return files;
}

std::vector<std::string> options_of_empty_server(const model::OptionList& options)
{
    std::vector<std::string> needed;
    for (const auto& option : options) {
        if (std::ranges::contains(options_for_good, option.name)) {
            needed.push_back(cat(
                "--", option.name, "=", value_for_copy(option.name, option.value.value_or(""))));
        }
    }
    return needed;
}

Result<ServerFiles> read_server_files(const LocalServer& server)
{
    const auto options = options_of(server);
    RETURN_IF_ERROR(options);
    return server_files_in(*options, server);
}

Result<std::string> read_plugin_directory(const LocalServer& server)
{
    const auto options = read_options_of_empty_server(server);
    RETURN_IF_ERROR(options);
    // Without the option file, by which the program would open the logs of the running server.
    std::vector<std::string> argv{server.binary, "--no-defaults"};
    argv.append_range(*options);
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

std::string loose_option_file(const model::OptionList& options)
{
    std::string text = "[mysqld]\n";
    for (const auto& [name, value, spelling] : options) {
        const bool is_loose = spelling.size() > name.size();
        const auto assigned = value ? "=" + option_value(value_for_copy(name, *value)) : "";
        if (!std::ranges::contains(options_not_for_copies, name)) {
            text += cat(is_loose ? "" : "loose-", spelling, assigned, "\n");
        }
    }
    return text;
}

Result<std::string> read_loose_option_file(const LocalServer& server)
{
    const auto options = options_of(server);
    RETURN_IF_ERROR(options);
    return loose_option_file(*options);
}

Result<std::vector<std::string>> read_options_of_empty_server(const LocalServer& server)
{
    const auto options = options_of(server);
    RETURN_IF_ERROR(options);
    return options_of_empty_server(*options);
}

} // namespace mmm::copies
