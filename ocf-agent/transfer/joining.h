// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The last part of a transfer: the cluster starts the host's server on the new data.
#pragma once

#include "ocf-agent/transfer/order.h"
#include "ocf-agent/transfer/transfer_cluster.h"

#include <functional>
#include <string>

namespace mmm::transfer {

/// Waits until the host says that it replicates and has caught up; one that waits for MMM's
/// set_online gets it. `is_so` asks the server itself, as the cluster's word may be an old one.
/// Told to stop, it is content with replication. `tell` gets what is waited for. Errors: timeout
/// with what the host says; those of `is_so`.
Result<> wait_until_replicating(
    const TransferCluster& cluster,
    const Order& order,
    const Stopped& stopped,
    const std::function<Result<bool>(model::HostState)>& is_so,
    const std::function<void(std::string)>& tell);

} // namespace mmm::transfer
