// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What changes for applications and for the source's own replicas when the writes go from a server
// outside to the cluster, or back. Pure.
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/model/server/variable_table.h"

#include <string>
#include <vector>

namespace mmm::model {

struct SiteServer {
    std::string name;
    ServerVariables variables = {};
};

/// A line for each setting that applications depend on, and that a server in `to` has otherwise.
std::vector<std::string>
settings_that_change(const SiteServer& from, const std::vector<SiteServer>& to);

/// A source that no cluster manages.
struct ForeignSource {
    SiteServer server;
    std::string upstream = {};              ///< from which it replicates; empty for none
    std::vector<std::string> replicas = {}; ///< those that are no hosts of the cluster
    bool has_idle_events = false;           ///< some are enabled, and its scheduler is off
};

/// A line for each thing of the site's own that a cut-over changes.
std::vector<std::string> effects_of_cut_over(const ForeignSource& source);

} // namespace mmm::model
