// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host that joins the cluster takes over the writer's settings before it gets its data.
#pragma once

#include "ocf-agent/transfer/order.h"

namespace mmm::transfer {

/// Adds the writer's settings and plugins to the option file of "mmm_config host". Does nothing on
/// any other host, and on one without that file. Again does no harm.
Result<> take_writers_settings(const Order& order);

} // namespace mmm::transfer
