// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Remembers whether the host went down under its server, or dropped what it had received, and tells
// the cluster until the server has that again (lib/model/notes/power_loss.h).
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// What the server holds may be less than it has acknowledged; also when the notes cannot be read.
bool may_have_lost_received(const std::string& resource);

/// When the server has started, before this host is noted as back. Errors, with
/// durability=lossless: the host cannot note that its server runs, or cannot tell the cluster of a
/// doubt. Such a host must not acknowledge, nor answer as if it had everything.
Result<> look_for_power_loss(const ocf::Call& call, const Settings& settings, db::Server& server);

/// The server has ended, and the host lives: its kernel writes what is not on the disk yet. Where
/// commits wait for this host and the server did not sync what it received, that is done first, in
/// the background.
void note_server_ended(const std::string& resource, const Settings& settings);

/// Before this host fetches from the writer again what it has received and acknowledged already:
/// the server drops its relay log for that. Errors: the doubt could not be noted or told.
Result<> note_fetching_again(
    const ocf::Call& call, const Settings& settings, const model::Transactions& received);

/// MariaDB drops its relay log when somebody types START SLAVE. If the writer is lost then, nobody
/// knows what the host had acknowledged, and the cluster is told so.
void look_for_dropped_relay_log(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// Takes the doubt back once the server has reached its goal. A quiet monitor reads no file for
/// that.
void settle_power_loss(const ocf::Call& call, const model::ServerFacts& facts);

/// The host has acknowledged nothing that another host needs.
void forget_unproven(const std::string& resource);

} // namespace mmm::mysql
