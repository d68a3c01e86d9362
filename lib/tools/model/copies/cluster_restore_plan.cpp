// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/cluster_restore_plan.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>

namespace mmm::model {

namespace {

std::string obstacle_to_restore(const ClusterView& view, const MmmView& roles)
{
    if (!view.status.quorate || roles.mode == MonitorMode::passive) {
        return "cannot restore: the cluster has no quorum or is in PASSIVE mode; see mmm_control "
               "why";
    }
    for (const auto& resource : view.configuration.resources) {
        if (resource.agent == "transfer" && value_of(resource.parameters, "work") == "copy" &&
            value_of(resource.parameters, "database") == roles.database) {
            const auto host = value_of(resource.parameters, "to");
            return cat(
                host,
                " is being rebuilt from another host; mmm_clone ",
                host,
                " shows the progress");
        }
    }
    for (const auto& node : view.status.nodes) {
        if (roles.find_host(node.name) != nullptr && (node.unclean || node.maintenance)) {
            return cat(
                "the cluster cannot stop the server of ", node.name, " now: mmm_control why");
        }
    }
    return {};
}

} // namespace

std::string restore_resource(RestoreStep step, std::string_view database)
{
    return step == RestoreStep::prepare ? attribute_name("mmm-restore-R-prepare", database)
                                        : attribute_name("mmm-restore-R-exchange", database);
}

const ResourceDefinition*
find_restore(const ClusterConfiguration& configuration, RestoreStep step, std::string_view database)
{
    const auto name = restore_resource(step, database);
    const auto found = std::ranges::find_if(
        configuration.resources, [&](const auto& resource) { return resource.is_named(name); });
    return found == configuration.resources.end() ? nullptr : &*found;
}

Result<RestoredHosts> hosts_to_restore(const ClusterView& view, const MmmView& roles)
{
    if (auto obstacle = obstacle_to_restore(view, roles); !obstacle.empty()) {
        return Error{Errc::refused, std::move(obstacle)};
    }
    RestoredHosts hosts;
    bool has_writer = false;
    for (const auto& host : roles.hosts) {
        const bool is_present = host.reachable && !host.standby;
        (is_present ? hosts.present : hosts.absent).push_back(host.name);
        has_writer = has_writer || (is_present && host.mode == HostMode::master &&
                                    (roles.pinned.empty() || contains(roles.pinned, host.name)));
    }
    if (!has_writer) {
        return Error{
            Errc::refused,
            "no host that may be the writer is in the cluster; bring a master back first"};
    }
    return hosts;
}

Result<> check_backup_mark(
    const std::string& mark,
    const std::vector<std::string>& marks,
    bool has_to_follow,
    const std::string& adoption)
{
    if (mark.empty() || contains(marks, mark) || (marks.empty() && !has_to_follow)) {
        return {};
    }
    return Error{
        Errc::refused,
        cat("the backup belongs to another cluster; --dest-dir restores it into a separate "
            "directory. If this is the same cluster, only reinstalled, type: ",
            adoption)};
}

} // namespace mmm::model
