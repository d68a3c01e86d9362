// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pauses circular replication while the other master starts.
#pragma once

#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Call this before other servers are started. If the other master is among them, a MySQL writer
/// stops receiving from it. A starting MySQL server always logs that its MEMORY tables were
/// emptied, and replicating that would empty the writer's tables. Circular replication resumes when
/// the other master follows the writer, and the writer has accepted those transactions as empty
/// ones.
void pause_ring(const ocf::Call& call);

} // namespace mmm::mysql
