// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the start of a crashed server rolls back, and what that costs. Pure.
#pragma once

#include "lib/model/term/writer_record.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What the action start knows about the cluster.
struct StartSituation {
    std::string self;
    /// The host that will be the writer after Pacemaker's transition; empty if none.
    std::string coming_writer;
    bool is_promoted_already = false; ///< coming_writer is promoted already
    /// The last term; empty if there is none, or if the cluster could not be queried.
    std::optional<WriterRecord> term;
    std::uint64_t own_move = 0; ///< the host's last term, by its own notes
};

/// Returns the last term if it is another host's and came after this host's own; otherwise null.
const WriterRecord* later_term(const StartSituation& situation);

/// True if another host is the writer now, or was the last writer. Transactions that the crashed
/// server logged and no replica acknowledged must then not come back. A host that is not promoted
/// yet does not count, because it asks this host for its transactions first.
bool shall_roll_back(const StartSituation& situation);

/// The transactions that crash recovery has rolled back.
struct RolledBack {
    Transactions to_come;          ///< the writer has them, and replication brings them again
    std::vector<std::string> lost; ///< the GTIDs of the rest
};

RolledBack sort_rolled_back(std::vector<std::string> gtids, const Transactions& writers);

/// Returns the GTIDs as one text: MySQL's as one set, and MariaDB's one by one, because a MariaDB
/// position would show only the last.
std::string names_of(const std::vector<std::string>& gtids);

} // namespace mmm::model
