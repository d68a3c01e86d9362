// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How long an action waits for one answer from another process or host.
#pragma once

#include <chrono>

namespace mmm::mysql {

/// For one call of a Pacemaker command-line tool.
constexpr std::chrono::milliseconds tool_budget{5000};

/// For a tool call that fetches optional information about other hosts for a monitor.
constexpr std::chrono::milliseconds hearsay_budget{2000};

/// A promotion score reaches the cluster's scheduler a second after it was written.
constexpr std::chrono::milliseconds score_budget{5000};

/// During a move clients need the CPUs, so work that only reports the move waits this long.
constexpr std::chrono::milliseconds clients_first{700};

/// For another host's server, which may be gone.
constexpr std::chrono::milliseconds peer_budget{2000};

} // namespace mmm::mysql
