// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads parts of binary and relay logs by SQL. Uses them to find the position in another server's
// binary log at which a replica without GTID continues.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/log/log_relocation.h"
#include "lib/model/server/server_facts.h"

#include <cstddef>
#include <string>
#include <vector>

namespace mmm::mysql {

/// For a server that replicates by file and position: sets received_place to the end of the last
/// completely received transaction. A killed source may have sent half a transaction, and a wait
/// for that one would never end. Errors: those of Server::read_log_events(); timeout.
Result<> complete_received_place(db::Server& server, model::ServerFacts& facts, Deadline deadline);

/// A host whose logs can be read.
struct LogHost {
    std::string name;
    db::Server* server = nullptr;
    model::ServerFacts facts;
};

/// Reads a host's binary log between two positions. Errors: refused if the range is too large, or
/// if a position is not the start of an event; conflict if a file is gone; timeout.
Result<model::LogExcerpt> read_binary_log(
    const LogHost& host,
    const model::LogPlace& from,
    const model::LogPlace& until,
    Deadline deadline);

struct RelocationTask {
    std::string old_writer;
    std::string new_writer;
    model::ServerIdentity old_identity;
    model::LogPlace executed;
    model::PlacePair known;
    LogHost target; ///< the new writer
    /// The old writer, if it answers; its replicas; the replica itself.
    std::vector<LogHost> witnesses;
};

/// Calls model::locate() with the logs of the first witness whose logs suffice. Reads only as much
/// of the target's log as needed. Errors: refused, with the reason.
Result<model::LogPlace> relocate(const RelocationTask& task, Deadline deadline);

} // namespace mmm::mysql
