// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host's part in a restore of the whole cluster (mmm_restore --cluster): it makes the data beside
// its own, and exchanges the two when the command says that all hosts are ready.
#pragma once

#include "ocf-agent/transfer/order.h"
#include "ocf-agent/transfer/transfer_cluster.h"

namespace mmm::transfer {

/// Does the step that the order names, and tells how it ended.
void take_part_in_restore(const Order& order, const Stopped& stopped);

/// Removes data that was made for a restore which has not been decided on.
void settle_restore(const Order& order);

} // namespace mmm::transfer
