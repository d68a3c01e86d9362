// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Detects a host whose promotion is waiting, refused or postponed. Pacemaker shows such a host as
// promoted and failed, and the writer's address as started, though the server is read-only and
// healthy. Pure.
#pragma once

#include "lib/model/cluster/cluster_view.h"

#include <algorithm>
#include <string_view>

namespace mmm::model {

inline bool
waits_for_promotion(const ClusterStatus& status, std::string_view database, std::string_view host)
{
    const FailedAction* last = nullptr;
    for (const auto& failure : status.failures) {
        if (failure.resource == database && failure.node == host &&
            (last == nullptr || failure.when >= last->when)) {
            last = &failure;
        }
    }
    const bool was_refused = last != nullptr && last->task == "promote";
    return std::ranges::any_of(status.instances, [&](const ResourceInstance& instance) {
        return instance.id == database && std::ranges::contains(instance.nodes, host) &&
               (instance.role == InstanceRole::promoting || (instance.failed && was_refused));
    });
}

} // namespace mmm::model
