// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Resources that exist for one task only, so that Pacemaker runs the task on the hosts that must do
// it. They never move to other hosts, and their failure does not affect other resources.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/tools/adapters/cib_tools.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::cluster {

struct TemporaryResource {
    std::string id;
    std::string agent; ///< an agent of our OCF provider: "transfer"
    model::NameValues parameters;
    /// The resource runs on all these nodes at the same time.
    std::vector<std::string> nodes;
};

/// Returns the CIB with these resources added, and a constraint for each of their nodes. They
/// replace resources with the same ids, and those in `instead_of`. Errors: malformed_input.
Result<std::string> add_temporary(
    std::string_view cib,
    const std::vector<TemporaryResource>& resources,
    const std::vector<std::string>& instead_of = {});

/// Returns the CIB without these resources and their constraints; unknown ids are ignored.
/// Pacemaker then stops the removed resources. Errors: malformed_input.
Result<std::string> remove_temporary(std::string_view cib, const std::vector<std::string>& ids);

/// add_temporary() in the running cluster, in one transaction. Errors: those of the tools.
Result<> put_temporary_resources(
    const CibTools& cib,
    const std::vector<TemporaryResource>& resources,
    const std::vector<std::string>& instead_of,
    Deadline deadline);

/// remove_temporary() in the running cluster.
Result<> drop_temporary_resources(
    const CibTools& cib, const std::vector<std::string>& ids, Deadline deadline);

/// The CIB without those sets of attributes of a clone's resource whose ids begin so. Pure.
Result<std::string>
remove_parameter_sets(std::string_view cib, const std::string& clone, std::string_view id_prefix);

} // namespace mmm::cluster
