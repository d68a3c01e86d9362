// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Frees a MySQL replica whose OPTIMIZE TABLE waits for a prepared XA transaction
// (lib/db/blocked_optimize.h).
#pragma once

#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"

namespace mmm::mysql {

/// For the monitor. Does nothing unless mmm_mond has found the applier blocked.
void free_blocked_optimize(const Settings& settings, const model::ServerFacts& facts);

} // namespace mmm::mysql
