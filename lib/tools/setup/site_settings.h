// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The site's own settings at the end of mmm-ha's option file: those that the server would otherwise
// lack, and then those of cluster.conf. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/server/restart_changes.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

/// Lines of an option file, like max_connections="500".
struct SiteSettings {
    /// Of the unit's command line, or of the writer when this host joined.
    std::vector<std::string> kept = {};
    std::vector<std::string> described = {};

    /// Adds the lines of `more` whose options are not kept yet.
    void keep(const std::vector<std::string>& more);
};

std::string option_line(const std::string& name, std::string_view value);

SiteSettings site_settings_in(std::string_view option_file);

/// The option file with these in place of those that it has.
std::string with_site_settings(std::string_view option_file, const SiteSettings& settings);

bool is_heading_of_site_settings(std::string_view line);

/// The cluster starts a server without its unit, and so without these options. Errors: refused if
/// they name other option files than `option_file`, with what to do.
Result<std::vector<std::string>>
lines_of_command_line(const model::OptionList& options, const std::string& option_file);

/// True for a setting that no server can change once it has data.
bool is_fixed_by_data(std::string_view name);

/// What a host with the options `in_files` lacks to start on a copy of the writer's data, and to
/// give an application the same results and limits. `apart` are left out.
std::vector<std::string> lines_like_writer(
    const model::RunningSettings& writer,
    const model::ServerOptions& in_files,
    const std::vector<std::string>& apart);

} // namespace mmm::config_tool
