// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/running_transfers.h"

#include "lib/base/cat.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view transfer_agent = "ocf:mmm:transfer";

bool has_transfer_resource(const ClusterStatus& status, const std::string& host)
{
    const TransferResources names(host);
    return std::ranges::any_of(status.instances, [&](const ResourceInstance& each) {
        return each.agent == transfer_agent && each.id == names.to;
    });
}

/// The server of the host that gives its data may have to stand still.
bool gives_data(const ClusterStatus& status, const std::string& host)
{
    return std::ranges::any_of(status.instances, [&](const ResourceInstance& each) {
        return each.agent == transfer_agent && std::ranges::contains(each.nodes, host);
    });
}

bool has_transfer_ban(const ClusterStatus& status, const std::string& host)
{
    return std::ranges::contains(status.bans, transfer_ban(host), &Ban::constraint);
}

std::optional<TransferState> told_by(const ClusterNode& node)
{
    const auto state =
        TransferState::parse(value_of(node.attributes, attribute_name("transfer", node.name)));
    return state ? std::optional(*state) : std::nullopt;
}

} // namespace

std::vector<std::string> hosts_in_transfer(const ClusterStatus& status)
{
    std::vector<std::string> hosts;
    for (const auto& node : status.nodes) {
        if (has_transfer_resource(status, node.name) || has_transfer_ban(status, node.name)) {
            hosts.push_back(node.name);
        }
    }
    return hosts;
}

bool is_transfer_ending(const ClusterStatus& status)
{
    return std::ranges::any_of(status.nodes, [&](const ClusterNode& node) {
        const auto state = told_by(node);
        return node.online && has_transfer_resource(status, node.name) && state && state->ended();
    });
}

bool is_transfer_running(const ClusterStatus& status, const ClusterNode& node)
{
    const auto state = told_by(node);
    return node.online && (has_transfer_resource(status, node.name)
                               ? !state || state->phase != TransferPhase::failed
                               : gives_data(status, node.name));
}

Remark explain_transfer(const ClusterStatus& status, const ClusterNode& node)
{
    const auto& host = node.name;
    const auto state = told_by(node);

    if (!has_transfer_resource(status, host) && gives_data(status, host)) {
        return {
            host,
            "its server is stopped while its data is copied for another host",
            "wait; the server restarts automatically"};
    }
    if (!has_transfer_resource(status, host)) {
        return {
            host,
            state && state->phase == TransferPhase::failed
                ? describe(*state)
                : "its server is kept stopped by a constraint left over from a data copy that has "
                  "ended",
            advise(
                "{}; or, if the host's data is correct, {}",
                to_run("mmm_clone {}", host),
                mention("pcs constraint delete {}", transfer_ban(host)))};
    }
    if (!node.online) {
        return {
            host,
            "was lost while it was being rebuilt from another host's data",
            "bring the host back: it then rolls back the incomplete copy, or continues"};
    }
    const bool is_done = state && state->ended() && state->phase != TransferPhase::failed;
    return {
        host,
        state ? describe(*state) : "is about to be rebuilt from another host's data",
        is_done ? NextStep()
                : advise(
                      "{} shows the progress; Ctrl-C in that command cancels the copy",
                      mention("mmm_clone {}", host))};
}

} // namespace mmm::model
