// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/settings_files.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/secret_settings.h"
#include "lib/tools/setup/file_commands.h"
#include "lib/tools/setup/site_settings.h"

#include <filesystem>
#include <map>
#include <vector>

namespace mmm::config_tool {

namespace {

std::string include_of_secrets()
{
    return cat("!include ", secret_settings_path, "\n");
}

/// The option that a line of option_line() sets, without "loose_"; empty for other lines.
std::string site_option_in(std::string_view line)
{
    constexpr std::string_view loose = "loose_";
    const auto end = line.find_first_of(" =#");
    if (end == std::string_view::npos || !line.substr(end).starts_with("=\"")) {
        return {};
    }
    const auto name = line.substr(0, end);
    return std::string(name.substr(name.starts_with(loose) ? loose.size() : 0));
}

std::vector<std::string> options_with_secrets(const std::vector<std::string>& lines)
{
    std::vector<std::string> options;
    for (const std::string_view line : lines) {
        const auto option = site_option_in(line);
        if (!option.empty() &&
            !model::is_harmless_setting(option, trim(line.substr(line.find('=') + 1), "\""))) {
            options.push_back(option);
        }
    }
    return options;
}

/// The server may start at any moment, so the file gets its name only when the server can read it.
Result<> write_secrets(ThisHost& host, std::string_view text, const std::string& server_user)
{
    const auto folder = std::filesystem::path(secret_settings_path).parent_path().string();
    const auto draft = cat(secret_settings_path, ".new");
    const auto group = host.run({"id", "-g", "--", server_user});
    RETURN_IF_ERROR(group);
    RETURN_IF_ERROR(host.run(making_directory(folder, "755")));
    RETURN_IF_ERROR(host.run({"rm", "-f", draft}));
    RETURN_IF_ERROR(host.write(draft, text, true));
    RETURN_IF_ERROR(host.run({"chgrp", std::string(trim(*group)), draft}));
    RETURN_IF_ERROR(host.run({"chmod", "640", draft}));
    RETURN_IF_ERROR(host.run({"mv", "-f", draft, secret_settings_path}));
    return {};
}

} // namespace

SettingsFiles split_settings(std::string_view settings)
{
    const auto lines = split(settings, "\n");
    // All lines of an option move together, so that the last one still wins.
    const auto secret = options_with_secrets(lines);
    if (secret.empty()) {
        return {.for_all = std::string(settings), .for_server = {}};
    }
    SettingsFiles files{.for_all = {}, .for_server = "[mysqld]\n"};
    bool is_of_site = false;
    for (const auto& line : lines) {
        const bool is_heading = is_heading_of_site_settings(line);
        files.for_all += is_heading && !is_of_site ? include_of_secrets() : "";
        is_of_site = is_of_site || is_heading;
        const bool moves = is_of_site && contains(secret, site_option_in(line));
        files.for_all += moves ? "" : cat(line, "\n");
        files.for_server += moves || is_heading ? cat(line, "\n") : "";
    }
    return files;
}

std::string read_settings(ThisHost& host, const std::string& path)
{
    auto text = host.read(path).value_or("");
    const auto include = include_of_secrets();
    const auto at = text.find(include);
    if (at == std::string::npos) {
        return text;
    }
    text.erase(at, include.size());
    std::map<std::string, std::string> by_heading;
    std::string heading;
    for (const auto& line : split(host.read(secret_settings_path).value_or(""), "\n")) {
        heading = is_heading_of_site_settings(line) ? line : heading;
        by_heading[heading] += cat(line, "\n");
    }
    std::string whole;
    for (const auto& line : split(text, "\n")) {
        whole += by_heading.contains(line) ? by_heading.at(line) : cat(line, "\n");
    }
    return whole;
}

bool exposes_secret(ThisHost& host, const std::string& path)
{
    if (split_settings(host.read(path).value_or("")).for_server.empty()) {
        return false;
    }
    const auto found = host.run({"find", path, "!", "-perm", "-004"});
    return !found || found->empty();
}

Result<> write_settings(
    ThisHost& host,
    const std::string& path,
    std::string_view settings,
    const std::string& server_user)
{
    const auto files = split_settings(settings);
    if (!files.for_server.empty()) {
        RETURN_IF_ERROR(write_secrets(host, files.for_server, server_user));
    }
    RETURN_IF_ERROR(host.write(path, files.for_all, false));
    if (files.for_server.empty() && host.exists(secret_settings_path)) {
        RETURN_IF_ERROR(host.run({"rm", "-f", secret_settings_path}));
    }
    return {};
}

} // namespace mmm::config_tool
