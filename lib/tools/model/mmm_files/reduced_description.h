// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A configuration file for somebody who may not know its secrets. It is written anew from the
// parsed lines, so comments and lines that were not understood are never passed on. Pure.
#pragma once

#include "lib/tools/model/mmm_files/mmm_directives.h"

#include <cstdint>
#include <string>

namespace mmm::model {

/// False for passwords, for commands and their arguments, and for server settings that are not
/// known to be harmless.
bool is_harmless(const MmmAssignment& line);

/// A file with these lines.
std::string file_with(const MmmAssignments& lines);

/// What a third vote needs to know beside the harmless directives.
enum class VoteNeeds : std::uint8_t {
    nothing,          ///< a quorum device that is in use
    cluster_password, ///< a quorum device that pcs has yet to log in to
    all_of_a_node     ///< a voter: that password, and what it can read in the CIB anyway
};

/// cluster.conf for a third vote. It has no <server> sections, because the vote runs no server.
std::string description_for_vote(MmmAssignments lines, VoteNeeds needs);

} // namespace mmm::model
