// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/site_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/data_directory.h"
#include "lib/model/server/variable_table.h"
#include "lib/tools/model/mmm_files/mmm_directives.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr std::string_view heading_of_kept =
    "# As the unit's command line had them, or the writer when this host joined.";
constexpr std::string_view heading_of_described = "# From the sections <server> of cluster.conf.";
constexpr std::string_view fixed_by_data =
    "lower_case_table_names innodb_page_size innodb_data_file_path";

std::string name_in_line(const std::string& line)
{
    return line.substr(0, line.find_first_of(" ="));
}

bool is_repeatable(const std::string& spelling)
{
    const auto options = model::list_options({}, {"--" + spelling});
    return !options.empty() && (model::adds_up(options.front().name) ||
                                options.front().name == "innodb_monitor_enable");
}

/// Sorts the file's lines. Those of mmm-ha have a blank before their "=".
SiteSettings sort_lines(std::string_view option_file, std::string& others)
{
    SiteSettings settings;
    std::vector<std::string>* block = nullptr;
    for (const auto& line : split(option_file, "\n")) {
        if (is_heading_of_site_settings(line)) {
            block = line == heading_of_kept ? &settings.kept : &settings.described;
            continue;
        }
        if (line.starts_with('#') || line.starts_with(name_in_line(line) + " ")) {
            block = nullptr;
        }
        if (block == nullptr) {
            others += cat(line, "\n");
        } else {
            block->push_back(line);
        }
    }
    return settings;
}

} // namespace

void SiteSettings::keep(const std::vector<std::string>& more)
{
    const auto earlier = kept;
    std::ranges::copy_if(more, std::back_inserter(kept), [&](const std::string& line) {
        return is_repeatable(name_in_line(line))
                   ? !contains(earlier, line)
                   : !std::ranges::contains(earlier, name_in_line(line), name_in_line);
    });
}

std::string option_line(const std::string& name, std::string_view value)
{
    std::string text;
    for (const char sign : value) {
        text += sign == '\n' ? "\\n" : cat(sign == '"' || sign == '\\' ? "\\" : "", sign);
    }
    return cat(name, "=\"", text, "\"");
}

SiteSettings site_settings_in(std::string_view option_file)
{
    std::string others;
    return sort_lines(option_file, others);
}

std::string with_site_settings(std::string_view option_file, const SiteSettings& settings)
{
    std::string text;
    sort_lines(option_file, text);
    for (const auto& [heading, lines] :
         {std::pair{heading_of_kept, settings.kept}, {heading_of_described, settings.described}}) {
        text += lines.empty() ? "" : cat(heading, "\n", join(lines, "\n"), "\n");
    }
    return text;
}

bool is_heading_of_site_settings(std::string_view line)
{
    return line == heading_of_kept || line == heading_of_described;
}

Result<std::vector<std::string>>
lines_of_command_line(const model::OptionList& options, const std::string& option_file)
{
    // The agent, or the unit's wrapper, gives these at each start.
    const auto of_the_start = split("daemonize wsrep_start_position wsrep_new_cluster basedir");
    std::vector<std::string> lines;
    for (const auto& [name, value, spelling] : options) {
        const bool names_files = name.starts_with("defaults_") || name == "no_defaults";
        if (names_files && !(name == "defaults_file" && value == option_file)) {
            return Error{
                Errc::refused,
                cat("the server runs with --",
                    spelling,
                    value ? "=" + *value : "",
                    ", and the cluster would start it with ",
                    option_file,
                    " alone; name a file with all its settings as mysql_cnf in <host default> of "
                    "cluster.conf, and start the server with that --defaults-file")};
        }
        if (!names_files && !contains(of_the_start, name) &&
            (name == "port" || !model::is_clusters_option(name))) {
            const auto option = cat(spelling.starts_with("loose") ? "loose_" : "", name);
            lines.push_back(value ? option_line(option, *value) : option);
        }
    }
    return lines;
}

bool is_fixed_by_data(std::string_view name)
{
    return contains(split(fixed_by_data), name);
}

std::vector<std::string> lines_like_writer(
    const model::RunningSettings& writer,
    const model::ServerOptions& in_files,
    const std::vector<std::string>& apart)
{
    auto names = split(cat(fixed_by_data, " innodb_undo_tablespaces"));
    std::ranges::copy(model::compared_variables(), std::back_inserter(names));
    std::vector<std::string> lines;
    const auto is_new = [&](const std::string& line) { return !contains(lines, line); };
    bool has_character_set = false;
    for (const auto& name : names) {
        const auto option = model::option_of_variable(name);
        if (!writer.variables.contains(name) || contains(apart, option) ||
            model::is_clusters_option(name)) {
            continue;
        }
        const auto& told = writer.variables.at(name);
        const auto value =
            name == "innodb_data_file_path" ? model::without_directories(told) : told;
        const auto own = in_files.find(option);
        const bool differs = own == in_files.end() ? writer.origins.contains(name)
                                                   : !model::is_in_force(own->second, value) &&
                                                         !model::is_in_force(own->second, told);
        // A server does not start with the collation of another character set.
        const bool goes_along = name == "collation_server" && has_character_set;
        has_character_set = name == "character_set_server" && differs;
        if (name == "collation_server" && differs && !goes_along) {
            lines.push_back(option_line("character_set_server", value.substr(0, value.find('_'))));
        }
        if ((differs || goes_along) && is_new(option_line(option, value))) {
            lines.push_back(option_line(option, value));
        }
    }
    return lines;
}

} // namespace mmm::config_tool
