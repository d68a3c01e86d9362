// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Clears the records that Pacemaker keeps too long: failures of other hosts whose clocks differ,
// and a degraded result of this host that keeps its monitor from starting.
#pragma once

#include "lib/model/cluster/failure_expiry.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

class StaleFailures {
public:
    /// One round. Of the hosts whose servers run, only the first two by name do the work.
    void run(const ocf::Call& call);

private:
    void revive_monitor(const ocf::Call& call);

    int looks_without_monitor_ = 0;
    model::FailureExpiry expiry_;
    /// When each host's state had last changed, at a look that found no failure.
    model::NameValues clean_since_;
};

} // namespace mmm::mond
