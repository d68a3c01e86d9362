// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks that the cluster still has this host's report. The cluster loses a host's transient
// attributes when the host's controller or attribute daemon exits.
#pragma once

#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Each monitor that the cluster runs calls this after publishing its changes. Asks the cluster
/// often for a while after its daemons have changed, otherwise once a minute, and never during a
/// move. If the report is lost, the next publish() writes everything.
void check_report(const ocf::Call& call);

/// The same check at once, for a probe that finds the writer. A restarted Pacemaker daemon begins
/// with a probe, and without the writer's score the cluster would move the role.
void check_report_of_writer(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
