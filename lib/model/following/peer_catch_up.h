// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Without a writer, hosts can only compare their tables if they have the same transactions. This
// decides from which host a host fetches the rest. Pure.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <vector>

namespace mmm::model {

/// Returns what the last writer had or has written. MySQL logs a TRUNCATE of each MEMORY table at
/// its start, so after a power cut every host has transactions of its own.
Transactions
without_local_writes(const Transactions& all, ServerFamily family, const WriterRecord& last);

/// Empty if `self` lacks nothing, is fetching already, or has no safe source. A safe source is
/// read-only, has all that `self` holds, and is ahead only by transactions of the last term or of
/// the terms before it. A MySQL master may also have its own.
std::optional<ReplicateFrom> plan_peer_catch_up(
    const HostFacts& self, const std::vector<HostFacts>& peers, const WriterRecord& last);

} // namespace mmm::model
