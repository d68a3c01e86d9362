// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The cluster that this node belongs to, and the terminal.
#pragma once

#include "lib/cluster/pacemaker_tools.h"
#include "lib/tools/adapters/cib_tools.h"
#include "mmm-compat/mmm_clone/clone_cluster.h"

namespace mmm::clone {

class RunningCluster final : public CloneCluster {
public:
    /// From here on SIGINT and SIGTERM are told by interrupted().
    RunningCluster();

    Result<model::ClusterView> read_view() override;
    std::vector<model::HostFacts> read_servers(const model::MmmView& roles) override;
    Result<HostValues> read_attribute(const std::string& name) override;
    void forget_attribute(const std::string& name, const std::string& host) override;
    Result<>
    put(const std::vector<cluster::TemporaryResource>& resources,
        const std::vector<std::string>& instead_of) override;
    Result<> drop(const std::vector<std::string>& resources) override;
    Result<>
    ban(const std::string& constraint,
        const std::string& resource,
        const std::string& host) override;
    Result<> lift_ban(const std::string& constraint) override;
    Result<> set_standby(const std::string& host, bool standby) override;
    std::string new_name() override;
    void pause(std::chrono::milliseconds time) override;
    bool interrupted() override;
    void say(const std::string& line) override;
    void show_progress(const std::string& line) override;
    bool ask(const std::string& question) override;

private:
    void end_progress();

    cluster::PacemakerTools tools_;
    cluster::CibTools cib_;
    bool terminal_;
    std::string shown_;
    Deadline next_line_ = Deadline::after({}); ///< without a terminal
};

} // namespace mmm::clone
