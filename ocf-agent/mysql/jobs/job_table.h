// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's background jobs. job_runner.h runs them.
#pragma once

#include "lib/model/host/job_record.h"

#include <array>
#include <chrono>

namespace mmm::mysql::jobs {

using model::Job;
using std::chrono::seconds;
using namespace std::chrono_literals; // NOLINT(google-build-using-namespace): for this table only

inline constexpr std::array<seconds, 5> growing_pauses{30s, 5min, 1h, 6h, 24h};
inline constexpr std::array<seconds, 6> short_pauses{2s, 2s, 5s, 10s, 30s, 1min};
/// For work that ends with the server at the latest. A large database can take days.
inline constexpr seconds month = 24h * 30;

// clang-format off
// The names of these four are also the names of locks that version 0.7.0 takes.
inline constexpr Job start{"starting", "mmm-starter", "the server's start", month};
/// Pacemaker's unit waits for a process of this name (pacemaker.service.conf).
inline constexpr Job shutdown{"stopping", "mmm-shutdown", "the server's shutdown", month};
inline constexpr Job start_pause{"pause", "mmm-pause", "the pause before the next start", month};
inline constexpr Job relay_log{"reading", "mmm-relay-log", "reading the relay log", 24h};

inline constexpr Job next_writer{"turn", "mmm-follower", "preparing for the next writer", month, {}, true};
inline constexpr Job new_writer{"follow", "mmm-follower", "switching to the new writer", month};
inline constexpr Job salvage{"salvage", "mmm-applier", "applying the relay log", month};
inline constexpr Job optimize{"optimize", "mmm-applier", "skipping a blocked OPTIMIZE TABLE", 1min, growing_pauses};
inline constexpr Job sessions{"sessions", "mmm-sessions", "ending the clients' sessions", 1min};
inline constexpr Job other_site{"site", "mmm-site", "checking the other site", month};

inline constexpr Job notes{"notes", "mmm-notes", "updating the state files", 1h};
inline constexpr Job write_back{"writeback", "mmm-writeback", "flushing the server's files", month};
inline constexpr Job last_report{"report", "mmm-judge", "reporting the server's stop", 1h};
inline constexpr Job log_flush{"logs", "mmm-judge", "reopening the server's logs", 1h};
inline constexpr Job defect{"defect", "mmm-rebuild", "checking whether to rebuild the host", 1h};

inline constexpr Job closing{"closing", "mmm-recorder", "reporting the demotion", 10s};
inline constexpr Job move_report{"move", "mmm-recorder", "reporting the promotion", 1h};
inline constexpr Job first_commit{"commit", "mmm-recorder", "timing the first commit", month};
inline constexpr Job history{"history", "mmm-recorder", "updating the history", 1min};
inline constexpr Job losses{"losses", "mmm-recorder", "waiting for other hosts to start", 24h};

inline constexpr Job comparison{"comparison", "mmm-compare", "the data comparison", month, growing_pauses};
inline constexpr Job peer_comparison{"peers", "mmm-compare", "the data comparison with the other hosts", month, short_pauses};
inline constexpr Job peer_catch_up{"catch-up", "mmm-follower", "catching up for the data comparison", 1min, short_pauses};
/// It waits for a replica's acknowledgement, like any commit.
inline constexpr Job memory_reset{"memory", "mmm-memory", "emptying the MEMORY tables of the replicas", month};
inline constexpr Job memory_room{"room", "mmm-memory", "enlarging a full MEMORY table", 1min, short_pauses};

inline constexpr std::array all{
    &start, &shutdown, &start_pause, &relay_log, &next_writer, &new_writer, &salvage, &sessions,
    &optimize, &other_site, &notes, &write_back, &last_report, &log_flush, &defect, &closing, &move_report,
    &first_commit, &history, &losses, &comparison, &peer_comparison, &peer_catch_up, &memory_reset, &memory_room};
// clang-format on

} // namespace mmm::mysql::jobs
