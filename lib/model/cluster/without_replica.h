// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The state of durability and without_replica, according to the cluster's configuration. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/server/durability.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

struct WithoutReplicaView {
    /// True for durability=lossless with without_replica=continue, by name or by default.
    bool is_set = false;
    /// The nodes, other than voters, whose agents have not confirmed these settings.
    std::vector<std::string> unconfirmed = {};
    /// The last writer, if its term record says that it may have commits that no replica has
    /// acknowledged. Otherwise empty.
    std::string alone = {};
    std::int64_t alone_since = 0;                 ///< seconds since the epoch
    Durability durability = Durability::lossless; ///< as the parameter asks for
    bool is_durability_default = false;
    /// True if the last writer has not changed to the default yet (change_to_lossless.h).
    bool is_still_available = false;

    /// True if commits wait for a replica without limit.
    [[nodiscard]] bool waits() const
    {
        return commits_need_replica(durability) && !is_still_available && !continues();
    }

    /// True if the writer keeps committing when it has no replica.
    [[nodiscard]] bool continues() const
    {
        return is_set && unconfirmed.empty() && !is_still_available;
    }
};

WithoutReplicaView
view_without_replica(const ClusterView& view, const ResourceDefinition& database);

/// Returns the sentence that all displays use for a writer that runs without a replica.
std::string describe_only_copy(const std::string& writer);

} // namespace mmm::model
