// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which hosts a cluster can switch off. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/configuration/cluster_description.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "mmm-compat/mmm_config/host_changes.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

constexpr std::string_view restart_for_sbd =
    "restart the cluster to start sbd (the databases are down meanwhile): pcs cluster stop --all "
    "&& pcs cluster start --all --wait";

model::NameValues properties_of(const model::ClusterDescription& description);

/// By a device of the site, or by a watchdog.
bool has_fencing(const model::ClusterDescription& current);

/// As the description says. Where it is silent and allows the device, one that is there stays. One
/// is added if the cluster has a watchdog, or has no fencing and is not promised any for later.
bool wants_lease_fencing(
    const model::MmmConfig& config, const model::ClusterDescription& current, bool fencing_later);

/// A command that makes a device for each node that none names, to be completed.
std::vector<std::string>
missing_devices(const model::MmmConfig& config, const model::ClusterDescription& current);

/// Adds the steps that complete the devices, whoever has made them: they get their settings, and no
/// value is replaced. With the lease or a watchdog each node gets levels: the lease, its devices,
/// the watchdog. Levels that the site has made stay as they are.
void plan_fencing(
    const model::MmmConfig& config,
    const model::ClusterDescription& current,
    bool fencing_later,
    HostChange& change);

} // namespace mmm::config_tool
