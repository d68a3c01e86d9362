// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How long a start waits for an answer of Pacemaker that it cannot do without.
#pragma once

#include "lib/base/deadline.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/runtime/agent.h"

#include <algorithm>

namespace mmm::mysql {

/// While hosts boot, Pacemaker's tools are slow. A start that gave up early would restart the
/// server, and leave the promotion to a host with less data.
inline Deadline tool_deadline_of_start(const ocf::Call& call)
{
    return call.deadline.within(std::max(tool_budget, call.environment.timeout / 4));
}

} // namespace mmm::mysql
