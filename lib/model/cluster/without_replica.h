// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The state of without_replica=continue, according to the cluster's configuration. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

struct WithoutReplicaView {
    /// True if durability=lossless and without_replica=continue are set.
    bool is_set = false;
    /// The nodes, other than voters, whose agents have not confirmed these settings.
    std::vector<std::string> unconfirmed = {};
    /// The last writer, if its term record says that it may have commits that no replica has
    /// acknowledged. Otherwise empty.
    std::string alone = {};
    std::int64_t alone_since = 0; ///< seconds since the epoch

    /// True if the writer keeps committing when it has no replica.
    [[nodiscard]] bool continues() const { return is_set && unconfirmed.empty(); }
};

WithoutReplicaView
view_without_replica(const ClusterView& view, const ResourceDefinition& database);

/// Returns the sentence that all displays use for a writer that runs without a replica.
std::string describe_only_copy(const std::string& writer);

} // namespace mmm::model
