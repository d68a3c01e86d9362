// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The steps by which "mmm_config apply" makes servers that are in use a cluster's, while they run.
//
// From the moment the cluster has the database until the last step, a constraint lets only the
// primary be promoted, and no commit needs a replica. So the work can be interrupted anywhere:
// there is one writer, whether systemd or the cluster starts it, and the next run goes on.
#pragma once

#include "lib/tools/setup/take_over_plan.h"
#include "mmm-compat/mmm_config/apply.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

/// The primary of a take-over that has begun and not finished; else empty.
std::string primary_in_take_over(const model::ClusterDescription& current);

/// The description for the time of a take-over, with or without the roles' addresses. Pure.
model::ClusterDescription description_in_take_over(
    model::ClusterDescription wanted, const std::string& primary, bool has_addresses);

/// All hosts of the description.
std::vector<SurveyedHost>
survey_hosts(const Wanted& wanted, const model::ClusterStatus& status, Preflight& servers);

/// The plan as lines of a difference.
std::vector<std::string> take_over_changes(const TakeOverPlan& plan);

struct TakeOverMeans {
    const Wanted& wanted;
    ThisHost& host;
    ConfigCluster& cluster;
    Preflight& servers;
};

/// The steps until the cluster has the database.
Result<> begin_take_over(
    const TakeOverMeans& means, const std::vector<SurveyedHost>& hosts, const TakeOverPlan& plan);

/// The other steps, until the writer may move.
Result<> finish_take_over(const TakeOverMeans& means, const std::string& primary);

/// Compares the replicas that came with data. Errors: one of them was not found equal.
Result<> compare_inherited_data(const TakeOverMeans& means, const std::string& primary);

/// The replicas whose data is older than the cluster, and has not been found equal to the writer's.
Result<std::vector<std::string>> read_uncompared_hosts(ConfigCluster& cluster);

/// Empty if the cluster has no writer, or cannot be read.
std::string writer_of(ConfigCluster& cluster);

} // namespace mmm::config_tool
