// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_clone needs of the world: the cluster, time, and the operator. Tests replace it.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/writer/host_facts.h"
#include "lib/tools/adapters/temporary_resources.h"

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace mmm::clone {

/// The values of an attribute by host.
using HostValues = std::map<std::string, std::string, std::less<>>;

class CloneCluster {
public:
    CloneCluster() = default;
    CloneCluster(const CloneCluster&) = delete;
    CloneCluster(CloneCluster&&) = delete;
    CloneCluster& operator=(const CloneCluster&) = delete;
    CloneCluster& operator=(CloneCluster&&) = delete;
    virtual ~CloneCluster() = default;

    virtual Result<model::ClusterView> read_view() = 0;
    /// What the running servers say of themselves.
    virtual std::vector<model::HostFacts> read_servers(const model::MmmView& roles) = 0;
    virtual Result<HostValues> read_attribute(const std::string& name) = 0;
    virtual void forget_attribute(const std::string& name, const std::string& host) = 0;

    /// In one change with the end of others: the cluster then does both at the same time.
    virtual Result<>
    put(const std::vector<cluster::TemporaryResource>& resources,
        const std::vector<std::string>& instead_of) = 0;
    virtual Result<> drop(const std::vector<std::string>& resources) = 0;

    /// Keeps a resource off a host by a constraint of that name, and lets it back.
    virtual Result<>
    ban(const std::string& constraint, const std::string& resource, const std::string& host) = 0;
    virtual Result<> lift_ban(const std::string& constraint) = 0;
    virtual Result<> set_standby(const std::string& host, bool standby) = 0;

    /// A name that no other transfer has.
    virtual std::string new_name() = 0;

    virtual void pause(std::chrono::milliseconds time) = 0;
    virtual bool interrupted() = 0;

    /// A line that stays, and one that the next one replaces, where that can be done.
    virtual void say(const std::string& line) = 0;
    virtual void show_progress(const std::string& line) = 0;

    /// False also when nobody can answer.
    virtual bool ask(const std::string& question) = 0;
};

} // namespace mmm::clone
