// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Servers that say what the test wants.
#pragma once

#include "mmm-compat/mmm_control/control_servers.h"
#include "tests/unit/tools/model/control/a_move_situation.h"

#include <map>
#include <optional>

namespace mmm::control {

struct APoolState {
    model::PoolCounts counts = {};
    model::Tablespaces spaces = {};
    std::optional<Error> error = std::nullopt; ///< of a count
    bool is_ordered = false;
    bool is_hurried = false;
};

class AFakePool : public ServerPool {
public:
    explicit AFakePool(APoolState& state)
        : state_(state)
    {
    }

    AFakePool(const AFakePool&) = delete;
    AFakePool(AFakePool&&) = delete;
    AFakePool& operator=(const AFakePool&) = delete;
    AFakePool& operator=(AFakePool&&) = delete;

    ~AFakePool() override { state_.is_ordered = false; }

    Result<model::PoolCounts> count() override
    {
        return state_.error ? Result<model::PoolCounts>(*state_.error) : state_.counts;
    }

    Result<model::Tablespaces> read_tablespaces() override { return state_.spaces; }

    Result<> order_warming() override { return set(state_.is_ordered, true); }

    Result<> hurry_writing() override { return set(state_.is_hurried, true); }

    Result<> put_back() override { return set(state_.is_hurried, false); }

private:
    static Result<> set(bool& flag, bool value)
    {
        flag = value;
        return {};
    }

    APoolState& state_;
};

class SomeFakeServers : public ControlServers {
public:
    Result<model::MoveSituation> observe_move(
        const model::ClusterView&,
        const model::MmmView& roles,
        const model::MovePlan&,
        Deadline) override
    {
        ++asked;
        writer_in_the_cluster = roles.writer();
        return error ? Result<model::MoveSituation>(*error)
                     : Result<model::MoveSituation>(situation.now);
    }

    Result<std::unique_ptr<ServerPool>>
    open_pool(const model::MmmView&, const std::string& host, std::chrono::milliseconds) override
    {
        return std::unique_ptr<ServerPool>(std::make_unique<AFakePool>(pools[host]));
    }

    Result<model::RunningSettings>
    read_settings(const model::MmmView&, const std::string& host, Deadline) override
    {
        return settings[host];
    }

    Result<model::ServerMemory> read_memory(
        const model::MmmView& /*roles*/, const std::string& host, Deadline /*deadline*/) override
    {
        return memories[host];
    }

    int asked = 0;
    std::map<std::string, model::ServerMemory> memories;
    std::map<std::string, model::RunningSettings> settings;
    std::map<std::string, APoolState> pools;
    std::string writer_in_the_cluster;
    std::optional<Error> error;
    model::AMoveSituation situation;
};

} // namespace mmm::control
