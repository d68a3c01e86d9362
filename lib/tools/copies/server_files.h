// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where the server of this host keeps its files, by its option file, whether it runs or not.
#pragma once

#include "lib/base/result.h"
#include "lib/config/data_homes.h"
#include "lib/model/server/data_directory.h"
#include "lib/model/server/server_options.h"
#include "lib/tools/copies/local_server.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::copies {

struct ServerFiles {
    /// Path of the binary log's files without their numbers, relative to the data directory where
    /// they are in it. Empty without a binary log.
    std::string binary_log;
    std::string relay_log; ///< the same; empty where the option file does not name it
    /// The same of the lists of these files, where options name them (log_bin_index,
    /// relay_log_index).
    std::string binary_index;
    std::string relay_index;
    std::vector<config::DataHome> homes;
    /// Options that keep other data outside the data directory: "rocksdb_datadir=/fast".
    std::vector<std::string> data_elsewhere;
    /// What options name as keys and certificates, and as the keyrings of MySQL; paths as above.
    std::vector<std::string> keys;
    std::vector<std::string> keyrings;
    std::string plugin_directory;    ///< empty where no option names it
    std::string temporary_directory; ///< a path as above; empty where no option names it
};

using model::within_datadir;

/// Pure.
ServerFiles server_files_in(const model::OptionList& options, const LocalServer& server);

/// Errors: missing_software, tool_failed.
Result<ServerFiles> read_server_files(const LocalServer& server);

/// Where the server looks for plugins, also if no option says so. Errors: those of
/// read_server_files().
Result<std::string> read_plugin_directory(const LocalServer& server);

/// An option file with these options, each of them "loose": a
/// temporary server lacks the plugins that INSTALL has added, and would refuse their options. Pure.
std::string loose_option_file(const model::OptionList& options);

/// The same of the host's option file. Errors: those of read_server_files().
Result<std::string> read_loose_option_file(const LocalServer& server);

/// What an empty server needs of these options, so that it can take over this one's
/// data: all others may ask for plugins, which are not there yet. Pure.
std::vector<std::string> options_of_empty_server(const model::OptionList& options);

/// The same of the host's option file. Errors: those of read_server_files().
Result<std::vector<std::string>> read_options_of_empty_server(const LocalServer& server);

} // namespace mmm::copies
