// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether this node can change the cluster's configuration, as far as Corosync tells.
#pragma once

#include "lib/base/result.h"
#include "lib/cluster/process_group.h"
#include "lib/cluster/quorum.h"
#include "lib/model/writer/cut_off_writer.h"

#include <optional>
#include <string>

namespace mmm::mond {

/// Only for a process that can afford to hang with Corosync.
class ClusterContact {
public:
    /// No other process may use that name.
    explicit ClusterContact(std::string group_name);

    /// Takes 150 ms to find that Corosync has stalled.
    model::Contact look();

    bool is_there() { return look() == model::Contact::present; }

private:
    Result<model::Contact> ask();

    std::string group_name_;
    std::optional<cluster::ProcessGroup> group_;
    std::optional<cluster::Quorum> quorum_;
};

} // namespace mmm::mond
