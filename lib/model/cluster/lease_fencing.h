// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When fence_mmm_lease may fence a host, and whom it has to ask (docs/safety.md). Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/term/writer_record.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

constexpr std::string_view lease_agent = "stonith:fence_mmm_lease";

bool is_lease_device(const ResourceDefinition& resource);

/// Why no host of this cluster can be fenced by its lease; empty if nothing in the configuration
/// speaks against it.
std::string obstacle_to_lease(const ClusterConfiguration& configuration);

/// Returns the hosts that must stop replicating with `target`; nothing if the database does not run
/// there. `last` is the database's last term.
/// Errors: refused, with the reason.
Result<std::optional<std::vector<std::string>>> plan_lease_fencing(
    const ClusterView& view,
    const ResourceDefinition& database,
    const std::optional<WriterRecord>& last,
    const std::string& target);

} // namespace mmm::model
