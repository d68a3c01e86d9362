// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The binary log of the local server at one moment, as far as its transactions are committed.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/transactions.h"
#include "lib/tools/copies/local_server.h"

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

struct OwnBinaryLog {
    std::vector<std::string> files; ///< oldest first; one at least
    /// Of MariaDB: where in the last file the committed transactions end.
    std::uint64_t end = std::numeric_limits<std::uint64_t>::max();
    /// Of MySQL: the committed transactions, and those of them that are not in the log.
    std::optional<model::Transactions> executed = std::nullopt;
    std::optional<model::Transactions> purged = std::nullopt;
    bool is_open = false; ///< the server takes the writes of clients
    /// Seconds since the epoch, before the server was asked and after.
    std::int64_t asked_at = 0;
    std::int64_t answered_at = 0;
};

/// Errors: those of the connection; unsupported for a server without binary log or without GTIDs.
Result<OwnBinaryLog> read_own_binary_log(const LocalServer& server);

} // namespace mmm::copies
