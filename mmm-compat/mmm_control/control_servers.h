// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the commands ask of the database servers. Tests replace it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/server/cached_pages.h"
#include "lib/model/server/restart_changes.h"
#include "lib/tools/model/control/move_preview.h"
#include "lib/tools/model/control/restart_plan.h"

#include <chrono>
#include <memory>
#include <string>

namespace mmm::control {

/// A connection to one server, with those methods of db::BufferPool that work from any node.
class ServerPool {
public:
    ServerPool() = default;
    ServerPool(const ServerPool&) = delete;
    ServerPool(ServerPool&&) = delete;
    ServerPool& operator=(const ServerPool&) = delete;
    ServerPool& operator=(ServerPool&&) = delete;
    virtual ~ServerPool() = default;

    virtual Result<model::PoolCounts> count() = 0;
    virtual Result<model::Tablespaces> read_tablespaces() = 0;
    virtual Result<> order_warming() = 0;
    virtual Result<> hurry_writing() = 0;
    virtual Result<> put_back() = 0;
};

class ControlServers {
public:
    ControlServers() = default;
    ControlServers(const ControlServers&) = delete;
    ControlServers(ControlServers&&) = delete;
    ControlServers& operator=(const ControlServers&) = delete;
    ControlServers& operator=(ControlServers&&) = delete;
    virtual ~ControlServers() = default;

    /// What the servers say about a move of the writer; changes nothing. Errors: they cannot be
    /// asked from this node at all, because the password file is not readable or does not fit.
    virtual Result<model::MoveSituation> observe_move(
        const model::ClusterView& cluster,
        const model::MmmView& roles,
        const model::MovePlan& plan,
        Deadline deadline) = 0;

    /// `limit` is for the login, and for each statement.
    virtual Result<std::unique_ptr<ServerPool>> open_pool(
        const model::MmmView& roles, const std::string& host, std::chrono::milliseconds limit) = 0;

    virtual Result<model::RunningSettings>
    read_settings(const model::MmmView& roles, const std::string& host, Deadline deadline) = 0;

    virtual Result<model::ServerMemory>
    read_memory(const model::MmmView& roles, const std::string& host, Deadline deadline) = 0;
};

} // namespace mmm::control
