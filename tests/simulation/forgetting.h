// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Forgetting never permits a promotion: in each state in which a promotion is refused because it
// would lose a commit, no act of an administrator may lead to that loss.
#pragma once

#include "lib/model/server/server_facts.h"

#include <string>

namespace simulation {

struct ForgettingSearch {
    std::string folder; ///< a history for each state, and the file "exceptions"
    mmm::model::ServerFamily server = mmm::model::ServerFamily::mariadb;
    /// A shell pattern for the names of the trials; empty for all. A whole name tells that trial's
    /// story.
    std::string only;
};

/// Prints each trial that fails, and returns the exit status.
int search_by_forgetting(const ForgettingSearch& search);

} // namespace simulation
