// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Brings a server's clients to rest before planned work, so that none of them is cut off in the
// middle of a request or a transaction. Safety never depends on it.
#pragma once

#include "lib/db/server.h"
#include "lib/net/client_gate.h"
#include "lib/node/settings.h"

#include <sys/types.h>

#include <chrono>
#include <functional>
#include <optional>
#include <vector>

namespace mmm::mysql {

/// Keeps the statements of these sessions from reaching the server, as long as the gate exists.
/// Here and below there is no gate without nftables, with drain_timeout=0, and on a failed host.
std::optional<net::ClientGate> mute_sessions(
    const Settings& settings,
    db::Server& server,
    const std::vector<model::ClientSession>& sessions);

struct DrainedWriter {
    net::ClientGate gate;
    /// True if clients that the gate does not cover, such as local ones, have a transaction or
    /// run a statement.
    bool has_other_writers = false;
};

/// Keeps new connections waiting, lets the running requests end, and stops each remaining
/// connection between two transactions. The caller ends the delay of commits.
std::optional<DrainedWriter> drain_writer(
    const Settings& settings,
    db::Server& server,
    const std::function<void(std::chrono::milliseconds)>& delay_commits);

/// For a read-only server whose sessions are ended next. New connections wait as long as the gate
/// exists.
std::optional<net::ClientGate> drain_readers(const Settings& settings, db::Server& server);

/// For a read-only server that is stopped next. New connections wait until their address has moved.
void drain_before_stop(const Settings& settings, pid_t server);

} // namespace mmm::mysql
