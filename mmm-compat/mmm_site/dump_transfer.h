// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Replaces this host's data by a dump of the source, while its server runs.
#pragma once

#include "lib/model/server/privileges.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/model/compare/catalog.h"
#include "mmm-compat/mmm_site/this_site.h"

#include <map>
#include <string>
#include <vector>

namespace mmm::site {

struct DumpOrder {
    model::ServerSeries series; ///< of this host's server
    bool uses_gtid = true;
    bool locks_tables = false;
    std::vector<std::string> schemas = {};
    std::vector<db::CopiedAccount> accounts = {};
    std::multimap<std::string, std::string> function_schemas = {}; ///< by their definers
    std::vector<model::Catalog> catalogs = {};                     ///< one for each schema
    std::vector<model::StoredTable> tables = {};                   ///< whose rows are copied
    std::string definitions = {};                                  ///< SQL to run before the rows
    std::string triggers = {};                                     ///< SQL to run after the rows
};

/// A session on the source that has run model::exact_session, with time for the longest table.
Result<db::Connection> open_source_rows(const ThisSite& site);

/// Runs the server's dump program for `definitions` and `triggers` of the order. Changes nothing.
/// Errors: tool_failed with the program's words, as for a view that the source cannot read.
Result<>
dump_definitions(const ThisSite& site, const model::ServerSeries& source, DumpOrder& order);

/// The schemas of this host's server but its own, as root sees them; with `filled_only` those that
/// have tables. Errors: root's client does not get in.
Result<std::vector<std::string>> local_schemas(const ThisSite& site, bool filled_only);

/// From its first step until its last the host has no position, so that the agent keeps it
/// quarantined, also when this is interrupted.
Result<> load_dump(const ThisSite& site, const DumpOrder& order);

} // namespace mmm::site
