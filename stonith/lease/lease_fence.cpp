// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "stonith/lease/lease_fence.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_times.h"
#include "lib/cluster/membership.h"
#include "lib/cluster/process_group.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/writer/host_lease.h"

#include <algorithm>
#include <chrono>
#include <vector>

namespace mmm::fence {

namespace {

using model::LeaseMessage;

constexpr std::chrono::seconds time_for_question{2};
constexpr std::chrono::seconds time_for_order{6};

/// Returns the longest rest of the lease that an answer has told of, once all `hosts` have
/// answered. With `needs_anybody` it also waits for the first answer that reports a lease.
Result<std::optional<std::int64_t>> ask_hosts(
    cluster::ProcessGroup& group,
    LeaseMessage request,
    std::vector<std::string> hosts,
    bool needs_anybody,
    Deadline deadline)
{
    const bool is_question = request.kind == LeaseMessage::Kind::question;
    request.request = cat(request.host, is_question ? "?" : "!", wall_clock_ms());
    const auto sent = ask_until(
        deadline,
        std::chrono::milliseconds(10),
        [&] { return group.send(request.to_text()); },
        [](const Result<bool>& taken) { return !taken || *taken; });
    RETURN_IF_ERROR(sent);
    std::optional<std::int64_t> left_ms;
    while ((!hosts.empty() || (needs_anybody && !left_ms)) && !deadline.passed()) {
        group.wait(deadline);
        const auto messages = group.receive();
        RETURN_IF_ERROR(messages);
        for (const auto& each : *messages) {
            const auto answer = LeaseMessage::parse(each.text);
            if (!answer || answer->kind != LeaseMessage::Kind::answer ||
                answer->request != request.request) {
                continue;
            }
            if (!answer->refusal.empty()) {
                return Error{Errc::refused, cat(answer->host, " says: ", answer->refusal)};
            }
            left_ms = std::max(left_ms, answer->time_ms);
            std::erase(hosts, answer->host);
        }
    }
    if (!hosts.empty()) {
        return Error{Errc::timeout, cat("mmm_mond does not answer on ", join(hosts, ", "))};
    }
    return left_ms;
}

/// A renewal needs quorum, and two quorums share a node. So the lost host has renewed nothing since
/// this partition passed a message, and its lease ends one length later at most.
Result<std::chrono::milliseconds> longest_rest_of_lease(cluster::ProcessGroup& group)
{
    const auto passes = group.passes_messages(Deadline::after(time_for_question));
    RETURN_IF_ERROR(passes);
    if (!*passes) {
        return Error{Errc::timeout, "Corosync passes no messages"};
    }
    const auto length = read_lease_length();
    RETURN_IF_ERROR(length);
    return *length + model::renewal_interval;
}

/// Fails if the node was a member, or this partition had no quorum, at any time since the last
/// call.
Result<> check_has_stayed_out(cluster::Membership& membership, std::uint32_t node)
{
    const auto changes = membership.changes();
    RETURN_IF_ERROR(changes);
    for (const auto& change : *changes) {
        if (change.quorate == false) {
            return Error{Errc::refused, "this part of the cluster has no quorum"};
        }
        if (std::ranges::contains(change.members, node)) {
            return Error{Errc::refused, "it has rejoined the cluster"};
        }
    }
    return {};
}

} // namespace

Result<std::chrono::milliseconds> read_lease_length()
{
    const auto notice = cluster::read_notice_time("/usr/sbin", Deadline::after(time_for_question));
    if (!notice) {
        return Error{Errc::tool_failed, "corosync-cmapctl does not report Corosync's timeouts"};
    }
    return model::host_lease_for(*notice);
}

Result<> fence_by_lease(
    const model::ClusterView& view,
    const model::ResourceDefinition& database,
    const std::optional<model::WriterRecord>& last,
    const std::string& target)
{
    const auto plan = model::plan_lease_fencing(view, database, last, target);
    if (!plan || !*plan) {
        RETURN_IF_ERROR(plan);
        return {};
    }
    const auto& hosts = **plan;
    const auto node = view.status.find_node(target)->id;
    auto membership = cluster::Membership::follow();
    RETURN_IF_ERROR(membership);
    RETURN_IF_ERROR(check_has_stayed_out(*membership, node));
    auto group = cluster::ProcessGroup::join(
        model::lease_group(database.id), cluster::ProcessGroup::Hears::other_processes);
    RETURN_IF_ERROR(group);
    LeaseMessage request{
        .kind = LeaseMessage::Kind::question,
        .host = target,
        .node = node,
        .term = model::name_of_term(last)};
    const bool is_recorded = model::is_lease_recorded(view.configuration, database.id, target);
    const auto heard_ms = ask_hosts(
        *group, request, hosts, hosts.empty() && !is_recorded, Deadline::after(time_for_question));
    RETURN_IF_ERROR(heard_ms);
    if (!*heard_ms && !is_recorded) {
        return Error{Errc::refused, "no host knows that it had a lease"};
    }
    const auto left = *heard_ms
                          ? Result<std::chrono::milliseconds>(std::chrono::milliseconds(**heard_ms))
                          : longest_rest_of_lease(*group);
    RETURN_IF_ERROR(left);
    // In this order: MariaDB would confirm a commit that waits in vain, if its client cancelled it.
    pause_for(*left);
    RETURN_IF_ERROR(check_has_stayed_out(*membership, node));
    request.kind = LeaseMessage::Kind::order;
    RETURN_IF_ERROR(ask_hosts(*group, request, hosts, false, Deadline::after(time_for_order)));
    return {};
}

} // namespace mmm::fence
