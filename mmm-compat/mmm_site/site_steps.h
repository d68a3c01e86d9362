// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Steps that the cut-overs in both directions have in common.
#pragma once

#include "lib/tools/model/control/cut_over.h"
#include "mmm-compat/mmm_site/this_site.h"

#include <string>

namespace mmm::site {

/// The source, what manages it, and the hosts of this cluster.
Result<model::CutOverSituation> observe_cut_over(const ThisSite& site);

/// Waits until `replica` has applied all that `origin` has at this moment. Both are names of hosts
/// or of the source. Errors: timeout, also when the replica's applier stands still.
Result<> apply_all_of(
    const ThisSite& site, const std::string& origin, const std::string& replica, Deadline deadline);

/// Under writes, until a round of apply_all_of() takes only a moment. Errors: timeout.
Result<> catch_up(const ThisSite& site, const std::string& origin, const std::string& replica);

/// Writes the wish for a handover into the data of a cluster's writer, and waits until its agent
/// has closed it. Takes the wish back when the agent does not.
Result<> ask_to_close(const ThisSite& site, const std::string& writer);

/// Removes the mark of an unfinished hand-back (model::hand_back_attribute()) from all hosts.
Result<> forget_hand_back(const ThisSite& site);

/// Grants the ticket, and waits for a writer, whose name it gives. A promotion that the agent
/// refuses takes the ticket away again.
Result<std::string> open_cluster(const ThisSite& site);

} // namespace mmm::site
