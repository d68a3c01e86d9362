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
/// A large database takes days. A comparison ends when a server goes away.
inline constexpr seconds month = 24h * 30;

inline constexpr Job comparison{
    "comparison", "mmm-compare", "the data comparison", month, growing_pauses};
inline constexpr Job peer_comparison{
    "peers", "mmm-compare", "the data comparison with the other hosts", month, short_pauses};
inline constexpr Job peer_catch_up{
    "catch-up", "mmm-follower", "catching up for the data comparison", 1min, short_pauses};
/// It waits for a replica's acknowledgement, like any commit.
inline constexpr Job memory_reset{
    "memory", "mmm-memory", "emptying the MEMORY tables of the replicas", month};

inline constexpr std::array all{&comparison, &peer_comparison, &peer_catch_up, &memory_reset};

} // namespace mmm::mysql::jobs
