// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/read_cluster_view.h"

#include "lib/cluster/cib_description.h"
#include "lib/cluster/crm_mon_xml.h"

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
