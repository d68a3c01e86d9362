// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "stonith/lease/lease_fence.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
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
/// answered.
Result<std::optional<std::int64_t>> ask_hosts(
    cluster::ProcessGroup& group,
    LeaseMessage request,
    std::vector<std::string> hosts,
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
    const bool needs_anybody = hosts.empty() && is_question;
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

} // namespace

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
    auto group = cluster::ProcessGroup::join(
        model::lease_group(database.id), cluster::ProcessGroup::Hears::other_processes);
    RETURN_IF_ERROR(group);
    LeaseMessage request{
        .kind = LeaseMessage::Kind::question,
        .host = target,
        .node = view.status.find_node(target)->id,
        .term = model::name_of_term(last)};
    const auto left_ms = ask_hosts(*group, request, hosts, Deadline::after(time_for_question));
    RETURN_IF_ERROR(left_ms);
    if (!*left_ms) {
        return Error{Errc::refused, "no host has heard that it had a lease"};
    }
    // In this order: MariaDB would confirm a commit that waits in vain, if its client cancelled it.
    pause_for(std::chrono::milliseconds(**left_ms));
    request.kind = LeaseMessage::Kind::order;
    RETURN_IF_ERROR(ask_hosts(*group, request, hosts, Deadline::after(time_for_order)));
    return {};
}

} // namespace mmm::fence
