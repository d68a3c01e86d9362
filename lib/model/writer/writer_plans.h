// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the writer does: how it gives up its role, and how long its commits wait. Pure.
#pragma once

#include "lib/model/server/server_activity.h"
#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// Plans the promotion of a server that is already writable. Either the promotion is being
/// repeated, or an administrator made the server writable during a failover. In the second case no
/// replica acknowledges its commits.
Plan leave_open(const HostFacts& self, Durability durability);

/// Returns the steps by which the writer `self` hands its role to `candidate` (empty: none yet).
Plan plan_demotion(const ServerFacts& self, const std::string& candidate);

/// This many sessions can be killed within a few milliseconds.
constexpr std::size_t few_sessions = 64;

/// Returns the idle sessions that a switchover kills while the server is still writable. A client
/// may use an idle session just as it is killed, so a server with few sessions keeps them all until
/// it is read-only.
std::vector<ClientSession> idle_sessions_to_end(std::vector<ClientSession> sessions);

/// Returns those of the `chosen` idle sessions that have run no statement until `now`.
std::vector<ClientSession>
still_idle(const std::vector<ClientSession>& chosen, std::vector<ClientSession> now);

/// How long commits are blocked, in successive attempts, until all short transactions have reached
/// their commit. A client whose commit is blocked starts nothing new. A server cannot end such a
/// block early, so the first ones are short.
inline constexpr std::array commit_holds{
    std::chrono::milliseconds{40}, std::chrono::milliseconds{200}, std::chrono::milliseconds{500}};

/// What to do about clients that keep a writer from becoming read-only.
enum class InTheWay {
    end_sessions,
    /// Commits wait for a replica that does not come. Killing their sessions or ending the wait
    /// would commit transactions that no other host has. A server that is killed confirms no more
    /// commits.
    end_server
};

/// Compares two readings of the server, taken a while apart. Commits that wait for a working
/// replica are no obstacle, and under load there are always some.
InTheWay judge_blocked_closing(const ServerFacts& first, const ServerFacts& second);

/// True if the writer's semi-sync settings match `durability`, or the server has no semi-sync.
bool acknowledgement_is_as_wanted(
    const SemiSync& semi_sync, Durability durability, std::chrono::milliseconds timeout);

} // namespace mmm::model
