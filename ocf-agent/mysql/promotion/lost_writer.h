// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Handles a writer that the cluster has lost and has not fenced: it may still be writable.
#pragma once

#include "lib/base/result.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Waits until that writer's lease must have expired, or the writer reports that it is read-only.
/// Returns at once if fencing confirms that a host is off, or the cluster knows what became of the
/// writer. Returns the writer's name if it answers, so that it can be asked for its transactions.
/// Errors: timeout; refused if it stays writable.
Result<std::optional<std::string>>
outlast_lost_writer(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
