// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent cannot interrupt a large rollback, a change of a non-transactional table, or a long
// statement on MySQL without GTID. After it has interrupted a statement-logged transaction that
// mixes InnoDB and MyISAM, the hosts should be compared.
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

OwnXa judge_own_xa(const ApplierHoldUp& hold_up, std::chrono::seconds since_demotion)
{
    using namespace std::chrono_literals;
    // The server counts whole seconds.
    if (hold_up.oldest_prepared && *hold_up.oldest_prepared + 1s >= since_demotion) {
        const bool blocks = hold_up.waits_for >= 5s && !hold_up.session_may_hold_row;
        return blocks ? OwnXa::blocks : OwnXa::may_block;
    }
    // A transaction may still have the session that the demotion has killed.
    return since_demotion < 30s || hold_up.transactions_unknown ? OwnXa::may_block : OwnXa::gone;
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
