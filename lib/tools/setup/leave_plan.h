// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides how "mmm_config leave" hands the servers back to systemd. Pure.
//
// Pacemaker stops all servers first, as for any shutdown. Then one change of the CIB replaces the
// database with a temporary resource, which starts the servers by their units. So systemd and
// Pacemaker never both have a server.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/server/server_facts.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

/// The name of the database's meta attribute that has the writer. The ids of the temporary
/// resources begin with it.
constexpr std::string_view leave_name = "mmm-leave";
/// The two values of the temporary resource's parameter "work".
constexpr std::string_view leave_check = "leave-check";
constexpr std::string_view leave_hand_over = "leave";

/// A host answers in a private attribute with the name of the temporary resource: this word, or why
/// it has failed.
constexpr std::string_view leave_done = "done";

enum class LeaveStage { running, stopping, stopped, handing_over };

struct LeavePlan {
    LeaveStage stage = LeaveStage::running;
    model::ResourceDefinition database = {};
    std::string writer = {};
    std::vector<std::string> hosts = {};
    std::vector<std::string> resources = {}; ///< to be removed: primitives, and their clones
    std::vector<std::string> addresses = {}; ///< that go with these resources
    std::vector<std::string> obstacles = {};
};

/// True for a temporary resource by which mmm_config has the hosts do their part.
bool is_host_request(const model::ResourceDefinition& resource);

/// The temporary resource that has replaced the database, or nullptr.
const model::ResourceDefinition* find_hand_over(const model::ClusterConfiguration& configuration);

/// What is left to do. Errors: the cluster has no database, or more than one.
Result<LeavePlan> plan_leave(const model::ClusterView& view);

/// Whether a server has its role: writable if `source` is empty, else a read-only replica of that
/// address. Errors: what is wrong.
Result<> check_plain_role(const model::ServerFacts& facts, const std::string& source);

/// zz-mmm.cnf with the settings by which a server takes its role at each start.
std::string plain_settings(std::string_view settings, bool is_writer, bool runs_events);

/// True for a text of plain_settings().
bool is_plain_replication(std::string_view settings);

} // namespace mmm::config_tool
