// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A MariaDB replica has transactions that its writer has lost. The writer has left out their
// numbers since (number_gap.h), so by its position the replica only seems to be behind. Pure.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/model/term/writer_record.h"

#include <optional>
#include <string>

namespace mmm::model {

/// Returns the replica's last GTID if the source has refused the replica because of it; else empty.
std::string lost_by_source(const ReplicationLink& link);

/// Returns what the writer had before the numbers that it has left out, if that is why it refuses
/// this replica. No value if it does not, or if it has left them out in an earlier term.
std::optional<Transactions>
before_lost_numbers(const ServerFacts& replica, const std::optional<WriterRecord>& term);

} // namespace mmm::model
