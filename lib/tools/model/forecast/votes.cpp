// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/forecast/votes.h"

#include "lib/base/text.h"

namespace mmm::model {

Result<VotesLeft> votes_without(const Votes& votes, const std::vector<std::string>& lost)
{
    VotesLeft count{.left = 0, .needed = votes.needed};
    bool has_device = false;
    for (const auto& member : votes.members) {
        if (!contains(lost, member.node)) {
            count.left += member.votes;
            has_device = has_device || member.has_device;
        }
    }
    count.left += has_device ? votes.device : 0;
    if (!count.is_quorum() && votes.breaks_ties && 2 * count.left == votes.expected) {
        return Error{
            Errc::unsupported,
            "half of the votes would be left, and auto_tie_breaker would decide"};
    }
    return count;
}

} // namespace mmm::model
