// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// I10 of tests/faults/README.md: the history of moves, held against the writers that there really
// were.
#pragma once

#include "tests/simulation/scheduler.h"

#include <string>
#include <vector>

namespace simulation {

/// A server was open as the writer.
struct Tenure {
    const Host* writer = nullptr;
    std::uint64_t move = 0; ///< the number of its term
    Time opened_at = 0;
    Time heard_at = 0; ///< when a client last heard of a commit; 0: never
};

/// What is wrong with the moves that the hosts tell of; empty when nothing is. The last tenure goes
/// on.
std::string why_moves_are_untrue(const std::vector<Tenure>& tenures);

} // namespace simulation
