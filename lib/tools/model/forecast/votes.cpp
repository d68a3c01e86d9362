// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/forecast/votes.h"

#include "lib/base/text.h"

namespace mmm::model {

Result<VotesLeft> votes_without(const Votes& votes, const std::vector<std::string>& lost)
{
    auto rest = votes;
    std::erase_if(rest.members, [&](const NodeVotes& each) { return contains(lost, each.node); });
    const VotesLeft count{.left = rest.present(), .needed = votes.needed};
    if (!count.is_quorum() && votes.breaks_ties && 2 * count.left == votes.expected) {
        return Error{
            Errc::unsupported,
            "half of the votes would be left, and auto_tie_breaker would decide"};
    }
    return count;
}

bool Votes::has_device_vote() const
{
    return std::ranges::any_of(members, &NodeVotes::has_device);
}

unsigned Votes::present() const
{
    unsigned count = has_device_vote() ? device : 0;
    for (const auto& member : members) {
        count += member.votes;
    }
    return count;
}

} // namespace mmm::model
