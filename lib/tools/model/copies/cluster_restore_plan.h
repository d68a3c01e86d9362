// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which hosts take part in a restore of the whole cluster, and what the cluster calls its parts.
// Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/cluster/mmm_view.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// Each host first makes the new data beside its own, while the database runs. When all have the
/// same, the database is stopped, and each exchanges its data.
enum class RestoreStep { prepare, exchange };

/// The resource by which the cluster runs a step on all hosts, and the private attribute in which
/// these tell how it goes (as a TransferState): "mmm-restore-mysql-prepare".
std::string restore_resource(RestoreStep step, std::string_view database);

/// That resource; a null pointer when the cluster has none.
const ResourceDefinition* find_restore(
    const ClusterConfiguration& configuration, RestoreStep step, std::string_view database);

struct RestoredHosts {
    std::vector<std::string> present;
    /// Their servers are kept away until mmm_clone has given them the new data.
    std::vector<std::string> absent;
};

/// Errors: refused when the cluster could not do it now, with the next step.
Result<RestoredHosts> hosts_to_restore(const ClusterView& view, const MmmView& roles);

/// Errors: refused when a backup with this mark is not of a cluster with these marks. One that has
/// none yet takes any backup, unless the restored host is to follow its writer.
Result<> check_backup_mark(
    const std::string& mark,
    const std::vector<std::string>& marks,
    bool has_to_follow,
    const std::string& adoption);

} // namespace mmm::model
