// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Corosync's settings and stalls, by corosync-cmapctl. `tools` is that program's directory.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/cluster/cluster_timing.h"
#include "lib/model/writer/packet_loss.h"

#include <string>

namespace mmm::cluster {

/// How long Corosync takes to go on without a silent node; nothing when it does not say.
std::optional<std::chrono::milliseconds>
read_notice_time(const std::string& tools, Deadline deadline);

/// The last ten of this host that lasted most of a token. Corosync also counts the time that its
/// own start takes, when the host is no member yet. That is left out, by the age of its `pid_file`.
Result<std::vector<model::Stall>>
read_stalls(const std::string& tools, const std::string& pid_file, Deadline deadline);

/// Empty if Corosync does not say.
model::PingCounts read_ping_counts(const std::string& tools, Deadline deadline);

/// False also when Corosync does not say.
bool has_quorum_device(const std::string& tools, Deadline deadline);

/// Parses what corosync-cmapctl prints for read_stalls(). Pure.
std::vector<model::Stall> stalls_in(std::string_view statistics);

} // namespace mmm::cluster
