// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What of a server's files lies in its data directory. Pure.
#pragma once

#include "lib/model/server/server_options.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// The options and variables that put data which no copy has into another directory.
constexpr std::array<std::string_view, 4> data_options{
    "rocksdb_datadir", "rocksdb_wal_dir", "tokudb_data_dir", "tokudb_log_dir"};

/// Relative to the data directory when it is in there.
std::string within_datadir(std::string_view path, std::string_view datadir);

/// Those of data_options that do so, like "innodb_log_group_home_dir=/fast".
std::vector<std::string> data_outside(const ServerOptions& options, std::string_view datadir);

/// A value of innodb_data_file_path without its directories, for a server on a copy.
std::string without_directories(std::string_view data_file_path);

/// Why such a host cannot get a copy of the data, and what to do.
std::string why_no_copy(const std::vector<std::string>& outside, std::string_view datadir);

} // namespace mmm::model
