// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The statements with which root turns a server into a copy of the source. Pure.
#pragma once

#include "lib/model/server/privileges.h"
#include "lib/tools/adapters/dump_questions.h"

#include <string>
#include <vector>

namespace mmm::site {

/// Drops these schemas, and makes the server forget which transactions it has.
std::string
emptying_statements(const model::ServerSeries& series, const std::vector<std::string>& schemas);

/// Makes the accounts as the source has them, in place of those of the same names.
std::string copying_statements(const std::vector<db::CopiedAccount>& accounts);

/// Tells the server that it has these transactions.
std::string position_statements(const model::ServerSeries& series, const std::string& gtids);

/// The options of the dump's program, without the login and the schemas.
std::vector<std::string> dump_options(const model::ServerSeries& series, bool locks_tables);

} // namespace mmm::site
