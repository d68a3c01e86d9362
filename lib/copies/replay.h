// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Goes on from a restored copy with binary logs, up to their end, a point in time or a transaction.
#pragma once

#include "lib/base/result.h"
#include "lib/copies/local_server.h"
#include "lib/model/copies/copy_position.h"

#include <string>
#include <vector>

namespace mmm::copies {

struct ReplayEnd {
    /// "2026-12-18 05:30:00", local time: nothing from then on. Empty: any time.
    std::string time = {};
    /// MariaDB's position, or MySQL's set of GTIDs: nothing beyond. Empty: everything.
    std::string gtid = {};
};

/// The files of the binary log in a directory, oldest first. Errors: bad_on_this_host when there is
/// none.
Result<std::vector<std::string>> logs_in(const std::string& directory);

/// Executes what the logs have beyond the copy's position, on a server that is started on the
/// directory, and notes in the copy how far it is now. By GTID, so the logs may be those of any
/// host. Errors: tool_failed with what the programs or the server said.
Result<model::CopyPosition> replay_logs(
    const LocalServer& server,
    const std::string& directory,
    const model::CopyPosition& position,
    const std::vector<std::string>& logs,
    const ReplayEnd& end,
    const Stopped& stopped);

} // namespace mmm::copies
