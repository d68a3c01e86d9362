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

/// The promotion of a server that is open already: the promotion runs again, or an administrator
/// has opened it by hand in the middle of a failover. Then nobody acknowledges what it commits.
Plan leave_open(const HostFacts& self, Durability durability);

/// What the writer `self` does to give the role up to `candidate` (empty: to nobody yet).
Plan plan_demotion(const ServerFacts& self, const std::string& candidate);

/// So many sessions are ended within some milliseconds.
constexpr std::size_t few_sessions = 64;

/// Those that a planned move ends before the closing. A client may use an idle session in the very
/// moment of its end, so a server with few sessions keeps them all until it is closed.
std::vector<ClientSession> idle_sessions_to_end(std::vector<ClientSession> sessions);

/// For how long commits are held, in turns, until all short transactions have reached theirs. A
/// client whose commit is held begins nothing new. A server cannot end a hold early, so the first
/// holds are short.
inline constexpr std::array commit_holds{
    std::chrono::milliseconds{40}, std::chrono::milliseconds{200}, std::chrono::milliseconds{500}};

/// What to do with clients that are in the way of closing a writer.
enum class InTheWay {
    end_sessions,
    /// Commits wait for a replica that does not come. Ending their sessions, or the waiting, would
    /// commit what no other host has; a server that ends at once acknowledges nothing more.
    end_server
};

/// By two looks at the server, the second a while after the first: commits that wait for a replica
/// which acknowledges are no hindrance, and under load there are always some.
InTheWay judge_blocked_closing(const ServerFacts& first, const ServerFacts& second);

/// Longer than any writer lives: "for ever" where a server wants a number of milliseconds.
constexpr std::uint64_t acknowledgement_forever_ms = 4294967295;

/// The writer's semi-sync is set as the profile wants it, or it has none. While commits wait it is
/// taken as it is.
bool acknowledgement_is_as_wanted(
    const SemiSync& semi_sync, Durability durability, std::chrono::milliseconds timeout);

} // namespace mmm::model
