// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Replaces this host's data by a dump of the source, while its server runs.
#pragma once

#include "lib/model/server/privileges.h"
#include "lib/tools/adapters/dump_questions.h"
#include "mmm-compat/mmm_site/this_site.h"

#include <string>
#include <vector>

namespace mmm::site {

struct DumpOrder {
    model::ServerSeries series; ///< of this host's server
    bool uses_gtid = true;
    bool locks_tables = false;
    std::vector<std::string> schemas = {};
    std::vector<db::CopiedAccount> accounts = {};
};

/// The schemas of this host's server but its own, as root sees them; with `filled_only` those that
/// have tables. Errors: root's client does not get in.
Result<std::vector<std::string>> local_schemas(const ThisSite& site, bool filled_only);

/// From its first step until its last the host has no position, so that the agent keeps it
/// quarantined, also when this is interrupted.
Result<> load_dump(const ThisSite& site, const DumpOrder& order);

} // namespace mmm::site
