// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/wait_for_writes.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/cib_description.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/server/outside_source.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"

namespace mmm::config_tool {

Result<std::string> check_writes(const model::ClusterView& view, Preflight& servers)
{
    const auto roles = model::view_roles(view, model::database_id);
    RETURN_IF_ERROR(roles);
    const auto ticket = view.status.tickets.find(model::site_ticket(roles->database));
    if (ticket != view.status.tickets.end() && !ticket->second) {
        return std::string("the cluster is a standby, and takes no writes");
    }
    const auto writer = roles->writer();
    if (writer.empty()) {
        return Error{Errc::timeout, "no host is the writer"};
    }
    for (const auto& role : roles->roles) {
        for (const auto& each : role.addresses) {
            if (role.follows_promoted && !contains(each.hosts, writer)) {
                return Error{Errc::timeout, cat(each.address, " is not on the writer ", writer)};
            }
        }
    }
    // Pacemaker also counts a refused promotion as done.
    const auto facts = servers.ask_server(roles->definition, writer);
    RETURN_IF_ERROR(facts);
    if (facts->read_only || facts->offline_mode) {
        return Error{Errc::timeout, cat("the server of ", writer, " is not writable")};
    }
    const auto& semi_sync = facts->semi_sync;
    if (semi_sync.source_active && !semi_sync.gives_up() && semi_sync.replicas == 0) {
        return Error{Errc::timeout, cat("commits on ", writer, " wait for a replica")};
    }
    return cat("clients can write; the writer is ", writer);
}

Result<std::string> wait_for_writes(
    ThisHost& host, ConfigCluster& cluster, Preflight& servers, std::chrono::seconds limit)
{
    constexpr std::chrono::milliseconds pause{500};
    const auto deadline = Deadline::after(limit);
    // The change may be about to restart a writer that still works. If other resources keep the
    // cluster busy, the look at the writer decides.
    static_cast<void>(host.run({"crm_resource", "--wait", cat("--timeout=", limit.count())}));
    const auto look = [&]() -> Result<std::string> {
        const auto cib = cluster.read_cib();
        const auto configuration = cib ? cluster::parse_cib(*cib) : cib.error();
        RETURN_IF_ERROR(configuration);
        const auto status = cluster.read_status();
        RETURN_IF_ERROR(status);
        return check_writes({*status, *configuration}, servers);
    };
    auto ready =
        ask_until(deadline, pause, look, [](const auto& answer) { return answer.has_value(); });
    if (!ready) {
        return Error{
            Errc::timeout,
            cat("the files are applied, but after ",
                limit.count(),
                " s clients cannot write: ",
                ready.error().message,
                "; see mmm_control why")};
    }
    return ready;
}

} // namespace mmm::config_tool
