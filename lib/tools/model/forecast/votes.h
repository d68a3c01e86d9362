// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Corosync's votes, and whether the nodes that outlive others would have quorum. Pacemaker's
// scheduler takes quorum as given. Pure.
#pragma once

#include "lib/base/result.h"

#include <string>
#include <vector>

namespace mmm::model {

struct NodeVotes {
    std::string node;
    unsigned votes = 0;
    bool has_device = false; ///< the quorum device votes with this node

    bool operator==(const NodeVotes&) const = default;
};

struct Votes {
    std::vector<NodeVotes> members; ///< of this part of the cluster
    unsigned device = 0;            ///< votes of the quorum device, whether it gives them or not
    unsigned expected = 0;
    unsigned needed = 0;      ///< 1 with two_node
    bool breaks_ties = false; ///< auto_tie_breaker

    [[nodiscard]] bool has_device_vote() const;
    /// With those of the quorum device, if it votes.
    [[nodiscard]] unsigned present() const;

    bool operator==(const Votes&) const = default;
};

struct VotesLeft {
    unsigned left = 0;
    unsigned needed = 0;

    [[nodiscard]] bool is_quorum() const { return left >= needed; }
};

/// Errors: unsupported for a tie that auto_tie_breaker would decide.
Result<VotesLeft> votes_without(const Votes& votes, const std::vector<std::string>& lost);

} // namespace mmm::model
