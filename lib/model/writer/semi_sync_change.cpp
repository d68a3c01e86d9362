// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/semi_sync_change.h"

#include "lib/model/writer/writer_plans.h"

namespace mmm::model {

SemiSyncChange choose_semi_sync_change(
    const SemiSync& semi_sync,
    Durability durability,
    std::chrono::milliseconds timeout,
    std::chrono::milliseconds waited)
{
    const bool may_give_up = !commits_need_replica(durability) && semi_sync.source_enabled;
    if (may_give_up && semi_sync.waiting > 0 && waited > timeout) {
        return SemiSyncChange::release;
    }
    if (acknowledgement_is_as_wanted(semi_sync, durability, timeout)) {
        return SemiSyncChange::none;
    }
    return may_give_up && !semi_sync.gives_up() ? SemiSyncChange::relax : SemiSyncChange::correct;
}

} // namespace mmm::model
