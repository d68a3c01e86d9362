// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Goes on from a restored copy with the transactions of a spool. The server's own applier executes
// them, as a relay log: so whatever replicates is replayed, of any size, and no client reads it.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/log_spool.h"

#include <optional>
#include <string>

namespace mmm::copies {

/// On a copy that finish_copy() has been through, and with what that does at the end. The spool is
/// on the same file system, and is used up. Gives the copy's position. Errors: tool_failed with
/// what the server said, or when the data does not end where the spool does.
Result<model::Transactions> replay_logs(
    const LocalServer& server,
    const std::string& directory,
    const LogSpool& spool,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped,
    const Tell& tell);

} // namespace mmm::copies
