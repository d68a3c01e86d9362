// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/transfer_cluster.h"

#include "lib/base/cat.h"
#include "lib/base/growing_pause.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/adapters/temporary_resources.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace mmm::transfer {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds tool_budget{20000};
constexpr milliseconds longest_pause{300};

void wait_for_next_look(GrowingPause& pause)
{
    pause_for(pause.next());
}

} // namespace

void TransferCluster::tell(model::TransferState state) const
{
    state.transfer = order_.transfer;
    state.from = order_.from;
    auto told = tools_.set_private_attribute(
        model::attribute_name("transfer", order_.to),
        state.to_text(),
        Deadline::after(tool_budget));
    if (!told) {
        log::warning(told.error().message);
    }
}

void TransferCluster::forget() const
{
    auto forgotten = tools_.delete_node_attribute(
        model::attribute_name("transfer", order_.to), Deadline::after(tool_budget));
    if (!forgotten) {
        log::warning(forgotten.error().message);
    }
}

std::optional<model::TransferState>
TransferCluster::told_by(const std::string& host, Deadline deadline) const
{
    const auto text =
        tools_.read_node_attribute(model::attribute_name("transfer", order_.to), host, deadline);
    const auto state = text ? model::TransferState::parse(*text) : text.error();
    return state && state->transfer == order_.transfer ? std::optional(*state) : std::nullopt;
}

bool TransferCluster::has_lost(const std::string& host) const
{
    const auto status = cluster::read_cluster_status(tools_, Deadline::after(tool_budget));
    return status && std::ranges::any_of(status->nodes, [&](const model::ClusterNode& node) {
               return node.name == host && !node.online;
           });
}

std::string TransferCluster::failure_of(const std::string& host) const
{
    const auto has_failed = [](const std::optional<model::TransferState>& state) {
        return state && state->phase == model::TransferPhase::failed;
    };
    const auto state = ask_until(
        Deadline::after(std::chrono::seconds(3)),
        longest_pause,
        [&] { return told_by(host, Deadline::after(tool_budget)); },
        has_failed);
    return has_failed(state) ? state->message : "";
}

Result<model::TransferState> TransferCluster::wait_for_other(
    const std::string& host, const Stopped& stopped, Deadline deadline) const
{
    GrowingPause pause(longest_pause);
    while (!deadline.passed()) {
        if (stopped()) {
            return Error{Errc::conflict, cat("stopped while waiting for ", host)};
        }
        if (const auto state = told_by(host, deadline.within(tool_budget))) {
            if (state->phase == model::TransferPhase::failed) {
                return Error{Errc::tool_failed, cat(host, ": ", state->message)};
            }
            if (!state->fingerprint.empty() && (host != order_.to || state->port != 0)) {
                return *state;
            }
        }
        wait_for_next_look(pause);
    }
    return Error{
        Errc::timeout,
        cat(host,
            " did not join the transfer in time; its log says why (is mmm-ha up to date there?)")};
}

replace::ServerBan TransferCluster::ban() const
{
    return {
        order_.database.resource,
        order_.database_clone,
        order_.self,
        model::transfer_ban(order_.self)};
}

Result<> TransferCluster::put_into_standby(Deadline deadline) const
{
    return tools_.set_permanent_attribute("standby", "on", order_.self, deadline);
}

Result<> TransferCluster::set_online(std::int64_t since, Deadline deadline) const
{
    return tools_.set_permanent_attribute(
        model::attribute_name("admin", order_.database.resource),
        model::to_text({.kind = model::AdminOrder::Kind::online, .since = since}),
        order_.self,
        deadline);
}

Result<> TransferCluster::remove_resources(Deadline deadline) const
{
    return cluster::drop_temporary_resources(
        cluster::CibTools(), model::transfer_resources(order_.to), deadline);
}

} // namespace mmm::transfer
