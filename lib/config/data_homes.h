// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Where a server's options put the files of InnoDB and Aria that belong to no table.
#pragma once

#include "lib/model/server/server_options.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config {

/// A directory in which the server keeps files that every copy has at its top: InnoDB's redo log,
/// undo tablespaces and system tablespace, or Aria's log.
struct DataHome {
    std::string directory;             ///< relative to the data directory when it is in there
    std::vector<std::string> patterns; ///< of the files' names, as a shell takes them

    bool operator==(const DataHome&) const = default;
};

/// Each directory once, and not the data directory itself.
std::vector<DataHome> data_homes(const model::ServerOptions& options, std::string_view datadir);

} // namespace mmm::config
