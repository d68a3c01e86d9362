// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a host that may have been fenced out of Corosync while it reaches only some of the members.
// next_rejoin_step() of lib/model/writer/host_lease.h decides.
#pragma once

#include "lib/node/settings.h"

#include <chrono>
#include <cstdint>
#include <vector>

namespace mmm::mond {

/// Starts a background process, because Pacemaker's stop ends mmm_mond. `peers` are Corosync's ids
/// of the other members at the last renewal. The host stays away for `at_least` in any case.
void guard_rejoin(
    const mysql::Settings& settings,
    const std::vector<std::uint32_t>& peers,
    std::chrono::milliseconds at_least,
    bool is_after_loss);

} // namespace mmm::mond
