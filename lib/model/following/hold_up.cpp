// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/hold_up.h"

#include <algorithm>
#include <chrono>

namespace mmm::model {

Relief plan_relief(const ApplierHoldUp& hold_up, ServerFamily family)
{
    if (!hold_up.delays_change) {
        return Relief::nothing;
    }
    // MySQL gets here only without GTID or before 5.7, where an ended worker may leave gaps.
    if (family == ServerFamily::mysql) {
        return hold_up.lock == ApplierHoldUp::Lock::none ? Relief::nothing : Relief::end_clients;
    }
    if (hold_up.lock == ApplierHoldUp::Lock::server) { // it also blocks SET GLOBAL gtid_slave_pos
        return Relief::end_clients;
    }
    return hold_up.interruptible.empty() ? Relief::nothing : Relief::interrupt_applier;
}

std::vector<ClientSession> suspects_of_lock(std::vector<ClientSession> sessions, bool is_first_try)
{
    // The agent's sessions are busy. One of its account that rests may be that of mmm_backup.
    std::erase_if(sessions, [](const ClientSession& session) {
        return session.shares_user && session.idle.value_or(std::chrono::seconds(0)).count() < 2;
    });
    if (is_first_try && std::ranges::any_of(sessions, &ClientSession::is_local)) {
        std::erase_if(sessions, [](const ClientSession& session) { return !session.is_local; });
    }
    return sessions;
}

} // namespace mmm::model
