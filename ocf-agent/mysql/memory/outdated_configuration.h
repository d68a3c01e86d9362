// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Notices that this node's copy of the cluster's configuration (CIB) lacks the present writer.
//
// A node that changed the configuration while it was cut off can return with the same epoch as the
// other nodes. If the node has counted more status updates than the DC when it joins, Pacemaker
// refuses the DC's copy ("current num_updates is greater than the replacement"), and goes on
// refusing until a change of the configuration resets both counts.
#pragma once

#include "lib/model/term/terms.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// True if a writable server reports a later term than this node's configuration has.
bool is_configuration_outdated(
    const ocf::Call& call, const Settings& settings, const model::Terms& terms);

/// Changes the configuration, so that this node accepts the DC's copy some seconds later. May be
/// called at each monitor.
Result<> request_current_configuration(const ocf::Call& call);

} // namespace mmm::mysql
