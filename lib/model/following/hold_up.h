// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a replica kills when it cannot switch to the new writer while the writer's commits wait for
// it. The application's commits matter more than a backup or a report on a replica. Pure.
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

/// Returns the sessions to kill in order to release a lock. No server shows the agent who holds a
/// lock. The first try spares remote clients if there are local ones.
std::vector<ClientSession> suspects_of_lock(std::vector<ClientSession> sessions, bool is_first_try);

} // namespace mmm::model
