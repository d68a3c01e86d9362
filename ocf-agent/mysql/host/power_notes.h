// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Remembers whether the host went down under its server, or dropped what it had received, and tells
// the cluster until the server has that again (lib/model/writer/power_loss.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Before the server starts: the host has lost its power as the writer, and with it perhaps what
/// the server wrote last.
bool has_lost_end(const std::string& resource);

/// What the server holds may be less than it has acknowledged.
bool may_have_lost_received(const std::string& resource);

/// When the server has started, before this host is noted as back.
void look_for_power_loss(const ocf::Call& call, const Settings& settings, db::Server& server);

/// The server has ended, and the host lives: its kernel writes what is not on the disk yet. Where
/// commits wait for this host and the server did not sync what it received, that is done first, in
/// the background.
void note_server_ended(const std::string& resource, const Settings& settings);

/// Before this host fetches from the writer again what it has received and acknowledged already.
/// The server drops its relay log for that.
void note_fetching_again(
    const ocf::Call& call, const Settings& settings, const model::Transactions& received);

/// This host follows a writer that has these: from where on it proves again what it acknowledges.
void note_writers_data(const std::string& resource, const model::Transactions& executed);

/// Takes the doubt back once the server has got there. A quiet monitor reads no file for that.
void settle_power_loss(const ocf::Call& call, const model::ServerFacts& facts);

} // namespace mmm::mysql
