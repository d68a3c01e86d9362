// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a replica ends when it cannot turn to the writer, and the writer's commits wait for it. The
// application's commits count for more than a backup or a report on a replica. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <cstdint>
#include <vector>

namespace mmm::model {

enum class Relief {
    nothing,
    interrupt_applier, ///< its transaction is rolled back, and is fetched again from the writer
    end_clients
};

Relief plan_relief(const ApplierHoldUp& hold_up, ServerFamily family);

/// The sessions to end so that a lock ends. No server tells the agent who holds a lock. The first
/// try spares clients on other hosts, if there are local ones.
std::vector<ClientSession> suspects_of_lock(std::vector<ClientSession> sessions, bool is_first_try);

} // namespace mmm::model
