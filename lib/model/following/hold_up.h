// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a replica kills when it cannot switch to the new writer while the writer's commits wait for
// it. The application's commits matter more than a backup or a report on a replica. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <chrono>
#include <cstdint>
#include <vector>

namespace mmm::model {

enum class Relief {
    nothing,
    interrupt_applier, ///< its transaction is rolled back, and is fetched again from the writer
    end_clients
};

Relief plan_relief(const ApplierHoldUp& hold_up, ServerFamily family);

/// The XA transactions that a former writer's clients have left prepared. They keep the locks of
/// all rows that they have read, while the new writer has locked only those that they have changed.
/// So it can commit a transaction that this host cannot apply, before it ends them. Only a restart
/// of the server releases those further locks.
enum class OwnXa { gone, may_block, blocks };

OwnXa judge_own_xa(const ApplierHoldUp& hold_up, std::chrono::seconds since_demotion);

/// Returns the sessions to kill in order to release a lock. No server shows the agent who holds a
/// lock. The first try spares remote clients if there are local ones.
std::vector<ClientSession> suspects_of_lock(std::vector<ClientSession> sessions, bool is_first_try);

} // namespace mmm::model
