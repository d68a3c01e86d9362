// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Forecasts and drills on the cluster that this node belongs to.
#pragma once

#include "lib/tools/observe/observer.h"
#include "mmm-compat/mmm_control/rehearsal.h"

#include <string>
#include <utility>

namespace mmm::control {

class LiveRehearsal : public Rehearsal {
public:
    /// `tools` is the directory of Pacemaker's and Corosync's programs.
    explicit LiveRehearsal(std::string tools)
        : tools_(std::move(tools))
    {
    }

    model::LossSituation observe(
        const model::ClusterView& cluster, const model::MmmView& roles, Deadline deadline) override;
    Result<model::Schedule>
    schedule(const model::LossQuestion& question, Deadline deadline) override;
    Result<std::string> node_name(Deadline deadline) override;
    Result<std::unique_ptr<WriteProbe>> prepare_probe(
        const std::string& account_file,
        const model::LossSituation& now,
        const model::DrillPlan& plan) override;
    bool confirm(const std::string& question) override;
    Result<> kill_server(const model::LossSituation& now, Deadline deadline) override;
    Result<> fence(const std::string& host, Deadline deadline) override;

private:
    std::string tools_;
    monitoring::Observer observer_{tools_};
};

} // namespace mmm::control
