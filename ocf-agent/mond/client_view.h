// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Measures what an application gets: a new connection, its writes through, and fresh data. Only
// commits that stand still (commit_progress.h) end a session or a server.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mond {

/// For a child that lives as long as the daemon.
[[noreturn]] void watch_as_client(const ocf::Call& call, const mysql::Settings& settings);

} // namespace mmm::mond
