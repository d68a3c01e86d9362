// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a new host takes over from the writer: all of its configuration, except for what belongs to
// one host. Pure.
#pragma once

#include "lib/model/server/restart_changes.h"
#include "lib/model/server/server_options.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

/// True for a variable that names the host or its files, or that the cluster sets itself.
bool belongs_to_one_host(std::string_view variable);

/// The variables for the server's large caches, separated by spaces.
constexpr std::string_view cache_sizes =
    "innodb_buffer_pool_size key_buffer_size aria_pagecache_buffer_size";

std::uint64_t size_of_caches(const model::ServerOptions& variables);

/// Returns smaller values for the cache_sizes, if together they would take nearly all of `memory`.
/// Empty if they fit, or if the memory is unknown (0).
model::ServerOptions caches_that_fit(const model::ServerOptions& variables, std::uint64_t memory);

/// The bytes of memory in the text of /proc/meminfo; 0 if it has none.
std::uint64_t memory_in(std::string_view meminfo);

/// Its values are the libraries of the plugins that the site has loaded.
constexpr std::string_view site_plugins_statement =
    "SELECT DISTINCT PLUGIN_LIBRARY FROM information_schema.PLUGINS WHERE PLUGIN_STATUS = 'ACTIVE'"
    " AND PLUGIN_LIBRARY NOT LIKE 'semisync%' AND PLUGIN_LIBRARY <> 'mysql_clone.so'";

/// The files or directories that must exist for this value. A log or a keyring only needs its
/// directory, because the server creates the file.
std::vector<std::string> paths_needed_by(std::string_view option, std::string_view value);

/// What only the writer's option files tell about its configuration.
struct WritersOptions {
    /// For the option file of a new host: options that no variable shows, or shows in full.
    std::vector<std::string> lines = {};
    std::vector<std::string> paths = {}; ///< "option path", for paths_needed_by() each option
};

/// `described` are the options that mmm-ha or cluster.conf give to each host anyway.
WritersOptions options_to_pass_on(
    const model::OptionList& options,
    const model::ServerOptions& variables,
    const std::vector<std::string>& described);

struct Inheritance {
    model::ServerOptions variables; ///< the writer's
    /// Those that somebody has set there, as model::RunningSettings::origins.
    model::ServerOptions origins = {};
    /// The new host's model::values_in_help(), with the writer's plugins but without option files.
    model::ServerOptions defaults = {};
    model::ServerOptions in_files = {};  ///< of the new host
    std::vector<std::string> ours = {};  ///< the options among them that mmm-ha has chosen
    std::vector<std::string> apart = {}; ///< the options that cluster.conf gives to single hosts
    std::function<bool(const std::string& path)> exists = [](const std::string&) { return true; };
};

struct InheritedSettings {
    std::vector<std::string> lines = {};        ///< for the option file
    std::vector<std::string> without_file = {}; ///< options whose file the new host lacks
};

/// All that lines_like_writer() leaves out.
InheritedSettings tuning_of_writer(const Inheritance& from);

} // namespace mmm::config_tool
