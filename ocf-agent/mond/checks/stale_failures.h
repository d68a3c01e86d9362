// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Clears the failures of other hosts that Pacemaker keeps too long because the clocks differ.
#pragma once

#include "lib/model/cluster/failure_expiry.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

class StaleFailures {
public:
    /// One round. Of the hosts whose servers run, only the first two by name do the work.
    void run(const ocf::Call& call);

private:
    model::FailureExpiry expiry_;
    /// When each host's state had last changed, at a look that found no failure.
    model::NameValues clean_since_;
};

} // namespace mmm::mond
