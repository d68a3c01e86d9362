// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/server_ban.h"

#include "lib/base/cat.h"
#include "lib/base/growing_pause.h"
#include "lib/base/wait.h"
#include "lib/cluster/constraint_xml.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/tools/copies/child_program.h"
#include "lib/tools/copies/process_watch.h"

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

Result<>
ServerBan::stop_server(const copies::LocalServer& server, const copies::Stopped& stopped) const
{
    constexpr std::chrono::minutes renewal_interval{10};
    const cluster::PacemakerTools tools;
    const auto put_ban = [&] {
        const auto soon = Deadline::after(one_call_limit);
        return constraint.empty()
                   ? tools.ban_resource(expiring_location(*this), soon)
                   : tools.put_constraint(cluster::ban_xml(constraint, clone, host), soon);
    };
    RETURN_IF_ERROR(put_ban());
    auto renewal = Deadline::after(renewal_interval);
    const auto meanwhile = [&]() -> Result<> {
        if (constraint.empty() && renewal.passed() && put_ban()) {
            renewal = Deadline::after(renewal_interval);
        }
        return stopped && stopped() ? copies::was_stopped() : Result<>();
    };
    GrowingPause pause(std::chrono::milliseconds(300));
    for (auto deadline = Deadline::after(stop_patience); !deadline.passed();) {
        const auto there = read_server(Deadline::after(one_call_limit));
        if (there && !there->active) {
            return wait_until_server_is_gone(server, meanwhile);
        }
        if (there && there->stopping) { // Pacemaker has a time-out for that
            deadline = Deadline::after(stop_patience);
        }
        RETURN_IF_ERROR(meanwhile());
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

Result<> wait_until_server_is_gone(
    const copies::LocalServer& server,
    const std::function<Result<>()>& meanwhile,
    std::chrono::milliseconds patience)
{
    GrowingPause pause(std::chrono::milliseconds(300));
    copies::WorkDeadline deadline(patience);
    while (const auto pid = copies::find_server_process(server)) {
        deadline.look_at(*pid);
        if (deadline.passed()) {
            return Error{
                Errc::timeout,
                cat("the cluster has stopped the server, but its process (pid ",
                    *pid,
                    ") is still there and does nothing; see its error log, and end that process")};
        }
        RETURN_IF_ERROR(meanwhile());
        pause_for(pause.next());
    }
    return {};
}

} // namespace mmm::replace
