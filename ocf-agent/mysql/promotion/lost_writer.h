// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes sure that a former writer is not writable, if Pacemaker has lost or forgotten it.
#pragma once

#include "lib/base/result.h"
#include "lib/model/promotion/decide.h"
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

/// Returns why a former writer may still be writable; empty if there is evidence that none is.
/// Errors: those of Pacemaker's tools.
Result<std::string> check_former_writers(
    const ocf::Call& call, const Settings& settings, const model::PromotionInputs& inputs);

} // namespace mmm::mysql
