// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/foreign_data.h"

#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/note_store.h"
#include "lib/node/user_tables.h"
#include "lib/tools/copies/copy.h"

namespace mmm::replace {

bool has_foreign_data(
    const std::string& database, const std::string& host, const copies::LocalServer& server)
{
    if (!mysql::may_have_user_tables(server.datadir)) {
        return false;
    }
    const auto deadline = Deadline::after(std::chrono::seconds(20));
    const auto attribute = [&](const std::string& name) {
        return cluster::PacemakerTools().read_permanent_attribute(name, host, deadline);
    };
    const auto joining = attribute(model::attribute_name("mmm-joining"));
    const auto compared = attribute(model::attribute_name("compared", database));
    const auto notes = mysql::read_host_notes(database);
    if (!joining || !compared || !notes) {
        return true;
    }
    const auto comparison = model::LastComparison::parse(*compared);
    if (!joining->empty() || (comparison && comparison->is_inherited) ||
        (notes->are_missing() && !notes->is_data_new) || notes->is_data_unknown) {
        return true;
    }
    // The cluster may run a server that has never replicated, as on a standby before its fill.
    const auto facts = copies::read_local_facts(server, deadline);
    return notes->term.move == 0 && facts && model::is_unfilled(*facts);
}

} // namespace mmm::replace
