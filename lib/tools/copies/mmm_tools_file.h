// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the backup tools take over from MMM's file mmm_tools.conf: the directories of this host.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mmm::copies {

struct MmmToolsFile {
    std::string backup_directory;  ///< empty: the file does not say
    std::string restore_directory; ///< the same
    std::vector<std::string> warnings;
};

/// Reads the file where MMM looked for it, or another one by name; all is empty when there is none.
/// Unlike MMM it takes a file that everybody may read, as EPEL installs it, and warns.
MmmToolsFile read_mmm_tools_file(const std::string& name, std::string_view host);

} // namespace mmm::copies
