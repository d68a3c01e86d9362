// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Fences a host without a power switch: waits until its lease has run out, and has the other hosts
// stop replicating with it (lib/model/safety.md).
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/term/writer_record.h"

#include <chrono>
#include <optional>
#include <string>

namespace mmm::fence {

/// Returns the length of a host lease with Corosync's present timing. Errors: tool_failed.
Result<std::chrono::milliseconds> read_lease_length();

/// For one database, whose last term is `last`. Errors: refused or timeout, with the reason why the
/// host cannot be taken for fenced; those of Corosync.
Result<> fence_by_lease(
    const model::ClusterView& view,
    const model::ResourceDefinition& database,
    const std::optional<model::WriterRecord>& last,
    const std::string& target);

} // namespace mmm::fence
