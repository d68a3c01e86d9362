// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host that was fenced by its lease may still run. So this host stops replicating with it, in
// both directions, and keeps to that.
#pragma once

#include "lib/base/deadline.h"
#include "lib/model/writer/host_lease.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::mond {

class FencedHostKeeper {
public:
    FencedHostKeeper(const ocf::Call& call, const mysql::Settings& settings);

    /// Carries the order out, and sends the answer. Both happen in the background, because a slow
    /// disk or server must not delay this host's own renewals.
    void add_and_answer(const model::LeaseMessage& order, const model::LeaseMessage& answer) const;

    /// Renews the packet rules, and ends those of hosts that are among the `members` again, or have
    /// been removed from the cluster.
    void keep_out(const std::vector<std::uint32_t>& members);

private:
    const ocf::Call& call_;
    const mysql::Settings& settings_;
    model::FencedHosts hosts_;
    bool has_rules_ = false;
    Deadline clean_up_at_ = Deadline::after({});
};

} // namespace mmm::mond
