// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/lease_record.h"

#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/server/budgets.h"

namespace mmm::mond {

void update_lease_record(const ocf::Call& call, bool is_allowed, bool is_recorded)
{
    const auto& resource = call.environment.resource;
    const bool is_due = is_allowed && mysql::read_host_lease(resource).is_enforced;
    if (is_due == is_recorded) {
        return;
    }
    const cluster::PacemakerTools tools;
    const auto deadline = Deadline::after(mysql::tool_budget);
    // Without quorum this node's configuration could replace a newer one later.
    if (!tools.has_quorum(deadline).value_or(false)) {
        return;
    }
    const auto name = model::attribute_name("leased", resource);
    const auto& node = call.environment.node;
    const auto done = is_due ? tools.set_permanent_attribute(name, "1", node, deadline)
                             : tools.delete_permanent_attribute(name, node, deadline);
    if (!done) {
        log::info(done.error().message); // the caller repeats this
    }
}

} // namespace mmm::mond
