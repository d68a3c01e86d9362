// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the start of a crashed server rolls back, and what that costs. Pure.
#pragma once

#include "lib/model/term/writer_record.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What a start knows of the cluster.
struct StartSituation {
    std::string self;
    /// The host that is promoted once the transition is through; empty for none.
    std::string coming_writer;
    bool is_promoted_already = false; ///< that host
    /// The last term; nothing when there is none, or the cluster could not be asked.
    std::optional<WriterRecord> term;
    std::uint64_t own_move = 0; ///< the host's last term, by its own notes
};

/// The last term, if it is that of another host and came after this host's own.
const WriterRecord* later_term(const StartSituation& situation);

/// Another host is the writer now, or was the last one: what the crashed server had logged and
/// nobody acknowledged must not come back. A host that is yet to be promoted asks this host first.
bool shall_roll_back(const StartSituation& situation);

/// The transactions that crash recovery has rolled back.
struct RolledBack {
    Transactions to_come;          ///< the writer has them, and replication brings them again
    std::vector<std::string> lost; ///< the GTIDs of the rest
};

RolledBack sort_rolled_back(std::vector<std::string> gtids, const Transactions& writers);

/// The GTIDs as one text: MySQL's as one set, and MariaDB's one by one, since a position would tell
/// the last one only.
std::string names_of(const std::vector<std::string>& gtids);

} // namespace mmm::model
