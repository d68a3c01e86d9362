// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Retries a query to Pacemaker when an action needs the answer. Pacemaker's daemons are briefly
// unreachable whenever one of them restarts.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/base/wait.h"

#include <chrono>

namespace mmm::mysql {

/// Calls `ask`, which returns a Result, until Pacemaker is reached, for a second at most.
template<typename Ask>
auto insist(Deadline deadline, const Ask& ask)
{
    constexpr std::chrono::milliseconds pause{50};
    return ask_until(deadline.within(std::chrono::seconds(1)), pause, ask, [](const auto& answer) {
        return answer || answer.error().code != Errc::unreachable;
    });
}

} // namespace mmm::mysql
