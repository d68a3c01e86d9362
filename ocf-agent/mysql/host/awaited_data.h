// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a new host out of service until it has got its data. An empty server would replicate
// without an error from a writer whose data is older than its binary log.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Errors: bad_on_this_host while the host waits for its data; those of Pacemaker's tools.
Result<> check_has_data(const ocf::Call& call, const Settings& settings);

/// True for a newly installed server in a cluster that has taken over a database with tables.
Result<bool> is_empty_after_take_over(const ocf::Call& call, const Settings& settings);

/// For a probe that finds a server: the same error, unless the cluster stops that server anyway.
Result<> check_found_server_has_data(const ocf::Call& call);

} // namespace mmm::mysql
