// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The parallel workers of the default link.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/following/worker_watch.h"

#include <string>

namespace mmm::db {

/// Server::read_workers().
Result<model::Workers> read_workers(Connection& connection);

/// Server::restart_applier().
Result<> restart_applier(Connection& connection, const model::WorkerDecision& decision);

} // namespace mmm::db
