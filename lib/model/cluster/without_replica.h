// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the cluster's configuration says of without_replica=continue. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

struct WithoutReplicaView {
    /// durability=lossless and without_replica=continue are set.
    bool is_set = false;
    /// The nodes, other than voters, whose agents have not confirmed that.
    std::vector<std::string> unconfirmed = {};
    /// The last writer, while its term says that it is alone; else empty.
    std::string alone = {};
    std::int64_t alone_since = 0; ///< seconds since the epoch

    /// A writer without a replica goes on.
    [[nodiscard]] bool continues() const { return is_set && unconfirmed.empty(); }
};

WithoutReplicaView
view_without_replica(const ClusterView& view, const ResourceDefinition& database);

/// The sentence of all displays about a writer that is alone.
std::string describe_only_copy(const std::string& writer);

} // namespace mmm::model
