// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/read_cluster_view.h"

#include "lib/cluster/cib_description.h"
#include "lib/cluster/crm_mon_xml.h"
#include "lib/cluster/removed_nodes.h"

#include <utility>

namespace mmm::cluster {

Result<model::ClusterStatus> read_cluster_status(const PacemakerTools& tools, Deadline deadline)
{
    const auto xml = tools.read_status_xml(deadline);
    RETURN_IF_ERROR(xml);
    auto status = parse_crm_mon(*xml);
    if (!status) {
        return std::move(status).error().during("could not read the cluster's status: crm_mon");
    }
    // Corosync knows no remote nodes, and nothing starts while a node waits to be fenced.
    auto remote = status->nodes;
    std::erase_if(status->nodes, [](const model::ClusterNode& node) { return !node.member; });
    std::erase_if(remote, [](const model::ClusterNode& node) { return node.member; });
    forget_removed_nodes(status->nodes, read_corosync_file(), [](const model::ClusterNode& node) {
        return node.online || node.pending || node.unclean;
    });
    status->nodes.append_range(remote);
    return status;
}

Result<model::ClusterConfiguration>
read_cluster_configuration(const PacemakerTools& tools, Deadline deadline)
{
    const auto xml = tools.read_configuration_xml(deadline);
    RETURN_IF_ERROR(xml);
    auto configuration = parse_cib(*xml);
    if (!configuration) {
        return std::move(configuration)
            .error()
            .during("could not read the cluster's configuration: cibadmin");
    }
    return configuration;
}

Result<model::ClusterView> read_cluster_view(const PacemakerTools& tools, Deadline deadline)
{
    auto status = read_cluster_status(tools, deadline);
    RETURN_IF_ERROR(status);
    auto configuration = read_cluster_configuration(tools, deadline);
    RETURN_IF_ERROR(configuration);
    return model::ClusterView{*std::move(status), *std::move(configuration)};
}

} // namespace mmm::cluster
