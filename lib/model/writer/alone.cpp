// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/alone.h"

#include "lib/model/writer/survey.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// A replica whose server answers, but which is not connected, may be about to connect.
constexpr std::chrono::milliseconds time_to_connect{2000};
/// A connected replica that acknowledges nothing may be receiving a large transaction.
constexpr std::chrono::milliseconds time_for_large_transaction{10000};

bool acknowledges_to(const HostFacts& member, const HostFacts& writer)
{
    return is_connected(member, writer) && member.facts->semi_sync.replica_enabled;
}

} // namespace

std::chrono::milliseconds
patience_with_members(const HostFacts& writer, const std::vector<HostFacts>& members)
{
    auto patience = usual_acknowledgement;
    for (const auto& member : members) {
        if (acknowledges_to(member, writer)) {
            return time_for_large_transaction;
        }
        if (member.facts && !is_connected(member, writer)) {
            patience = time_to_connect;
        }
    }
    return patience;
}

bool has_member_caught_up(
    const HostFacts& writer, const std::vector<HostFacts>& members, const Transactions& earlier)
{
    return std::ranges::any_of(members, [&](const HostFacts& member) {
        return acknowledges_to(member, writer) && member.facts->held().covers(earlier);
    });
}

bool admits_one_copy(const WriterRecord& term, Durability wanted)
{
    return term.is_alone() ||
           (!commits_need_replica(wanted) && !commits_need_replica(term.durability));
}

bool is_majority(const std::vector<NodeStanding>& others)
{
    return 2 * (std::ranges::count(others, NodeStanding::joined) + 1) > std::ssize(others) + 1;
}

bool is_record_safe(const std::vector<NodeStanding>& others)
{
    return is_majority(others) || others == std::vector{NodeStanding::down};
}

} // namespace mmm::model
