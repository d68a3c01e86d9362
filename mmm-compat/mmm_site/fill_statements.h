// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The statements with which root turns a server into a copy of the source. Pure.
#pragma once

#include "lib/model/server/privileges.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/model/compare/catalog.h"

#include <map>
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

/// Makes the accounts with no other right than that of calling their own functions. The server
/// checks this right when it creates a view that calls such a function.
std::string definer_statements(
    std::vector<db::CopiedAccount> accounts,
    const std::multimap<std::string, std::string>& function_schemas);

/// Makes the session read the source's definitions as the source means them.
std::string definition_session(const model::ServerSeries& source, const model::ServerSeries& own);

enum class DumpedDefinitions {
    before_rows, ///< schemas, tables, views, routines and events
    triggers
};

/// The options of the dump's program, without the login and the schemas.
std::vector<std::string> dump_options(const model::ServerSeries& series, DumpedDefinitions part);

/// A trigger or event that a driver has created may end with a semicolon. MySQL's dump program
/// keeps that semicolon inside a comment, where no server accepts it.
std::string without_final_semicolons(std::string dump);

/// Why the rows of this table would not arrive exactly, with the next step; empty if they would.
std::string obstacle_to_copying(
    const model::StoredTable& table,
    const model::ServerSeries& source,
    const model::ServerSeries& own);

} // namespace mmm::site
