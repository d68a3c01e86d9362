// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// With durability=lossless a server can still confirm a commit that no host of the cluster has:
// MariaDB does when the waiting session is killed (lib/model/writer/killed_commits.h), and any
// server does when an external replica acknowledges. So the writer blocks its clients as soon as no
// replica receives its binary log, and records in its term what has got through before that.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// For a child of the daemon. Returns when this host is no longer the writer.
void guard_commits(const ocf::Call& call, const mysql::Settings& settings);

} // namespace mmm::mond
