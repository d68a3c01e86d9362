// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Sends the writer a semi-sync acknowledgement for transactions that a replica received but did not
// acknowledge, because its semi-sync was off or the connection broke just then. With GTIDs they are
// not sent again, so their commits would wait for ever.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/server_facts.h"

#include <functional>

namespace mmm::db {

/// Acknowledges everything up to a binlog file and position. It connects like a semi-sync replica
/// and requests the binary log from there. Needs an account with REPLICATION SLAVE.
/// Errors: those of Connection::open.
Result<> acknowledge_up_to(
    const Endpoint& endpoint,
    const Account& account,
    const model::LogPlace& place,
    Deadline deadline);

/// Is connected like a semi-sync replica until `is_done` or the deadline, and acknowledges nothing.
/// Errors: as above.
Result<> stand_in_for_replica(
    const Endpoint& endpoint,
    const Account& account,
    const std::function<bool()>& is_done,
    Deadline deadline);

} // namespace mmm::db
