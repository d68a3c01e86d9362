// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The event scheduler, which is controlled the same way in MySQL and MariaDB.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/event_record.h"
#include "lib/model/server/server_activity.h"

#include <vector>

namespace mmm::db {

/// All events of the server.
Result<std::vector<model::EventState>> read_scheduled_events(Connection& connection);

/// Server::set_scheduled_event(). Needs the privileges EVENT, BINLOG ADMIN (to keep the change out
/// of the binary log) and SET USER (to keep the definer), or the version's equivalents.
Result<>
set_scheduled_event(Connection& connection, const model::ScheduledEvent& event, bool enabled);

/// Sets event_scheduler. A server with event_scheduler=DISABLED runs no events and refuses this.
Result<> run_scheduled_events(Connection& connection, bool run);

} // namespace mmm::db
