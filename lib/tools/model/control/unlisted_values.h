// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a promotion goes by, and Pacemaker's status and configuration do not show. Plain values.
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "lib/model/term/record_epoch.h"

#include <optional>

namespace mmm::model {

struct UnlistedValues {
    RecordEpoch epoch;
    /// The private attributes of these names, by host.
    NameValues notes = {};
    NameValues current = {};
    NameValues opened = {};
    NameValues closed = {};
    /// Set if the records have changed since the caller read the configuration. Older records
    /// beside this `epoch` would look as if somebody had set them back.
    std::optional<ClusterConfiguration> newer_configuration = std::nullopt;
};

} // namespace mmm::model
