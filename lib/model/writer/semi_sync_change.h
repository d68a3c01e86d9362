// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How the writer's monitor brings semi-sync in line with the parameter durability. Pure.
//
// Going from lossless to available has the order of going alone (alone.h): first the term's record
// stops promising a second copy, then commits stop waiting for one.
#pragma once

#include "lib/model/server/durability.h"
#include "lib/model/server/server_facts.h"

#include <chrono>

namespace mmm::model {

enum class SemiSyncChange {
    none,
    /// Sets the variables. That lets no commit return which would otherwise wait without limit.
    correct,
    /// Changes the record, and then gives commits a time-out.
    relax,
    /// Like `relax`, and also ends the present waits: a commit keeps the time-out it began with.
    release
};

/// `timeout` is the parameter acknowledgement_timeout. `waited` is for how long no replica has
/// acknowledged a waiting commit.
SemiSyncChange choose_semi_sync_change(
    const SemiSync& semi_sync,
    Durability durability,
    std::chrono::milliseconds timeout,
    std::chrono::milliseconds waited);

} // namespace mmm::model
