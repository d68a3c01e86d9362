// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host's part in "mmm_config leave", and in the take-over of a running server, which is its
// reverse.
#pragma once

#include "ocf-agent/transfer/order.h"

namespace mmm::transfer {

/// Checks that systemd, or the cluster, can have this host's server, or hands the server over, and
/// tells how that ended.
void take_part_in_leaving(const Order& order);

} // namespace mmm::transfer
