// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/other_leases.h"

#include "lib/base/clock.h"

#include <algorithm>
#include <chrono>

namespace mmm::mond {

using model::LeaseMessage;

OtherLeases::OtherLeases(const ocf::Call& call, const mysql::Settings& settings)
    : call_(call)
    , fenced_(call, settings)
{
}

void OtherLeases::notice(const model::MembershipChange& change)
{
    heard_.notice(change, uptime_ms());
    members_ = change.members;
    ring_ = change.ring;
}

std::optional<LeaseMessage>
OtherLeases::hear(const LeaseMessage& message, const cluster::ProcessGroup::Message& sent)
{
    if (message.kind == LeaseMessage::Kind::renewal) {
        const std::chrono::milliseconds length(message.time_ms.value_or(0));
        heard_.hear(sent.node, length, sent.at_ms);
        // A renewal of an earlier ring has waited in the queue of a frozen host.
        if (length.count() > 0 && message.ring == ring_) {
            unfenced_.insert(sent.node);
        }
    }
    if (message.kind == LeaseMessage::Kind::order) {
        unfenced_.erase(message.node);
    } else if (message.kind != LeaseMessage::Kind::question) {
        return std::nullopt;
    }
    return answer(message);
}

std::optional<LeaseMessage> OtherLeases::answer(const LeaseMessage& request)
{
    LeaseMessage reply{
        .kind = LeaseMessage::Kind::answer,
        .host = call_.environment.node,
        .request = request.request};
    if (std::ranges::contains(members_, request.node)) {
        reply.refusal = "it is a member of the cluster";
    } else if (request.kind == LeaseMessage::Kind::order) {
        fenced_.add_and_answer(request, reply);
        return std::nullopt;
    } else if (const auto left = heard_.left_of(request.node, uptime_ms())) {
        reply.time_ms = left->count();
    } else if (heard_.has_withdrawn(request.node)) {
        reply.refusal = "it was serving without a lease";
    }
    return reply;
}

} // namespace mmm::mond
