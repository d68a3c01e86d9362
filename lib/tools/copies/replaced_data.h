// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What this host's agent has to know of data that is replaced: what only that had is kept, and what
// was remembered of it is forgotten.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"

#include <string>

namespace mmm::copies {

/// Keeps the end of the binary log of a host that is set apart: what only this host has is in
/// there. Does nothing for another one. `database` names the resource; the server need not run.
/// Errors: the log cannot be found or copied.
Result<> keep_own_transactions(const std::string& database, const LocalServer& server);

/// Once other data is in its place.
Result<> forget_replaced_data(const std::string& database);

} // namespace mmm::copies
