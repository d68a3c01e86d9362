// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Client of mmm_broker, which stays connected to Pacemaker's daemons. The broker answers within a
// millisecond, while a Pacemaker tool costs 10 to 20 ms of CPU time, mostly for loading.
#pragma once

#include "lib/base/deadline.h"
#include "lib/cluster/broker_message.h"

#include <optional>

namespace mmm::cluster {

constexpr const char* broker_socket = "/run/mmm-ha/broker.socket";

/// Empty if no broker runs or the request failed. The caller then has to run Pacemaker's tool,
/// which reports the reason if it fails too.
std::optional<BrokerAnswer> ask_broker(const BrokerRequest& request, Deadline deadline);

} // namespace mmm::cluster
