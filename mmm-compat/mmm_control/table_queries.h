// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks a server for the definition of a table, and for its rows. Changes nothing.
#pragma once

#include "lib/db/connection.h"
#include "lib/tools/model/stranded/row_statements.h"

namespace mmm::control {

/// Makes the session one that cannot write, and that understands lib/model/stranded.
Result<> prepare_row_session(db::Connection& connection);

/// As far as the account sees it. Errors: those of a query; access_denied when it sees no such
/// table.
Result<model::TableDefinition>
describe_table(db::Connection& connection, const model::TableName& table);

Result<bool>
has_row(db::Connection& connection, const model::TableName& table, const std::string& condition);

} // namespace mmm::control
