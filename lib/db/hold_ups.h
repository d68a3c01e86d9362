// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What holds up an applier or the writes of clients, by the states of the server's sessions.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/server/server_activity.h"

#include <cstdint>

namespace mmm::db {

Result<model::ApplierHoldUp> read_applier_hold_up(Connection& connection);

/// Of SHOW PROCESSLIST, and of InnoDB's transactions as read_applier_hold_up() asks for them.
/// `own` is the session that has asked. Pure.
model::ApplierHoldUp hold_up_in(const Rows& sessions, const Rows& transactions, std::uint64_t own);

Result<model::StalledWrites> read_stalled_writes(Connection& connection);

/// Of SHOW PROCESSLIST. Pure.
model::StalledWrites stalled_writes_in(const Rows& sessions);

} // namespace mmm::db
