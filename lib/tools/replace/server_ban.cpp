// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/server_ban.h"

#include "lib/base/cat.h"
#include "lib/base/growing_pause.h"
#include "lib/base/wait.h"
#include "lib/cluster/constraint_xml.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/read_cluster_view.h"

namespace mmm::replace {

namespace {

constexpr std::chrono::seconds one_call_limit{20};

cluster::Location expiring_location(const ServerBan& ban)
{
    return {.resource = ban.clone, .node = ban.host, .lifetime = std::chrono::hours(1)};
}

} // namespace

Result<ServerThere> ServerBan::read_server(Deadline deadline) const
{
    const auto status =
        cluster::read_cluster_status(cluster::PacemakerTools(), deadline.within(one_call_limit));
    RETURN_IF_ERROR(status);
    return find_server(*status, database, host);
}

Result<> ServerBan::stop_server(Deadline deadline) const
{
    const cluster::PacemakerTools tools;
    const auto soon = deadline.within(one_call_limit);
    RETURN_IF_ERROR(
        constraint.empty() ? tools.ban_resource(expiring_location(*this), soon)
                           : tools.put_constraint(cluster::ban_xml(constraint, clone, host), soon));
    GrowingPause pause(std::chrono::milliseconds(300));
    while (!deadline.passed()) {
        if (const auto server = read_server(deadline); server && !server->active) {
            return {};
        }
        pause_for(pause.next());
    }
    return Error{
        Errc::timeout,
        cat("the cluster did not stop the server of ",
            host,
            " in time; mmm_control why shows what the cluster is busy with")};
}

Result<> ServerBan::let_server_start(Deadline deadline) const
{
    const cluster::PacemakerTools tools;
    const auto soon = deadline.within(one_call_limit);
    RETURN_IF_ERROR(
        constraint.empty() ? tools.clear_resource(expiring_location(*this), soon)
                           : tools.delete_location(constraint, soon));
    return tools.clean_up_resource(
        {.resource = database, .node = host}, deadline.within(one_call_limit));
}

} // namespace mmm::replace
