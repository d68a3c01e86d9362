// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The servers, asked as the agent asks them: with its parameters from the cluster's configuration,
// its account, and its own code.
#pragma once

#include "lib/cluster/pacemaker_tools.h"
#include "lib/node/catch_up_watch.h"
#include "mmm-compat/mmm_control/control_servers.h"

#include <utility>

namespace mmm::control {

class AgentServers : public ControlServers {
public:
    explicit AgentServers(cluster::PacemakerTools tools)
        : tools_(std::move(tools))
    {
    }

    Result<model::MoveSituation> observe_move(
        const model::ClusterView& cluster,
        const model::MmmView& roles,
        const model::MovePlan& plan,
        Deadline deadline) override;

    Result<std::unique_ptr<ServerPool>> open_pool(
        const model::MmmView& roles,
        const std::string& host,
        std::chrono::milliseconds limit) override;

    Result<model::RunningSettings>
    read_settings(const model::MmmView& roles, const std::string& host, Deadline deadline) override;

    Result<model::ServerMemory>
    read_memory(const model::MmmView& roles, const std::string& host, Deadline deadline) override;

private:
    cluster::PacemakerTools tools_;
    /// Each look goes on where the last one has ended.
    mysql::CatchUpWatch catch_up_;
};

} // namespace mmm::control
