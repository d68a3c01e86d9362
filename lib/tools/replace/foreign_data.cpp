// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/foreign_data.h"

#include "lib/base/cat.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/following/follow_source.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/note_store.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/table_inventory.h"
#include "lib/tools/model/copies/data_files.h"

#include <algorithm>
#include <filesystem>

namespace mmm::replace {

namespace {

bool may_have_user_tables(const std::string& datadir)
{
    const auto names = copies::names_in(datadir);
    const auto inventory = copies::read_inventory(datadir);
    if (!names || !inventory) {
        return true;
    }
    // From MySQL 8 on, a table in a shared tablespace has no file of its own.
    const bool has_dictionary = copies::is_there(cat(datadir, "/mysql.ibd"));
    const auto may_hide_tables = [&](const std::string& name) {
        std::error_code gone;
        return has_dictionary && model::is_user_schema(name) &&
               std::filesystem::is_directory(cat(datadir, "/", name), gone);
    };
    return std::ranges::any_of(inventory->all(), model::is_user_table_file) ||
           std::ranges::any_of(*names, may_hide_tables);
}

} // namespace

bool has_foreign_data(
    const std::string& database, const std::string& host, const copies::LocalServer& server)
{
    if (!may_have_user_tables(server.datadir)) {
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
