// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// XA transactions between their two phases.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/binlog/xa_recovery.h"

#include <string>
#include <vector>

namespace mmm::db {

/// Server::read_prepared_xa().
Result<std::vector<std::string>> read_prepared_xa(Connection& connection);

/// Server::repeat_xa().
Result<> repeat_xa(Connection& connection, const model::XaRepetition& statement);

} // namespace mmm::db
