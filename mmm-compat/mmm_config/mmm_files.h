// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MMM's files on this host as one configuration, with all that is wrong with them.
#pragma once

#include "lib/tools/model/mmm_files/mmm_config.h"
#include "mmm-compat/mmm_config/config_command_line.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::config_tool {

/// The address of a host by its name; nothing for an unknown one.
using NameService = std::function<std::optional<std::string>(const std::string& name)>;

struct LoadedFiles {
    model::MmmConfig config;
    std::vector<std::string> errors;   ///< each once
    std::vector<std::string> warnings; ///< each once
    std::vector<std::string> files;    ///< that were read
    std::string text = {};             ///< of all, as one file
};

/// The description that "mmm_config new" wrote; else MMM's files: those of the monitor and of the
/// agents, as far as they are there, otherwise what they share, mmm_common.conf. Of a cluster with
/// a name only its own.
LoadedFiles load_cluster_files(const MmmFiles& files, const NameService& names);

/// MMM's files alone, as its monitor reads them, or the common one where there is no monitor's.
/// Without any there are no `files`, and no errors.
LoadedFiles load_monitors_files(const MmmFiles& files, const NameService& names);

/// All of MMM's files in the directories and those named: the files of each cluster together, and
/// each file that was named by itself, as its program reads it.
std::vector<LoadedFiles>
check_files(const std::vector<std::string>& paths, const NameService& names);

/// Adds the lines that are not there yet.
void add_new(std::vector<std::string>& list, const std::vector<std::string>& more);

} // namespace mmm::config_tool
