// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Records that the host went down while its server ran, or that the server dropped received
// transactions. Reports that to the cluster until the server has them again
// (lib/model/notes/power_loss.h).
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// True if the server may hold less than it has acknowledged, or if the notes cannot be read.
bool may_have_lost_received(const std::string& resource);

/// Call this when the server has started, before this host is recorded as back. Errors, with
/// durability=lossless: the host cannot record that its server runs, or cannot report a possible
/// loss to the cluster. Such a host must not acknowledge, nor answer as if it had everything.
Result<> look_for_power_loss(const ocf::Call& call, const Settings& settings, db::Server& server);

/// Records that the server has ended while the host is alive, so the kernel still flushes its
/// writes. If commits wait for this host and the server did not sync its relay log, flushes that
/// first, in the background.
void note_server_ended(const std::string& resource, const Settings& settings);

/// Call this before the host fetches again from the writer what it has already received and
/// acknowledged, because the server drops its relay log for that. Errors: the possible loss could
/// not be recorded or reported.
Result<> note_fetching_again(
    const ocf::Call& call, const Settings& settings, const model::Transactions& received);

/// MariaDB drops its relay log when somebody types START SLAVE. If the writer is lost at that time,
/// it is unknown what the host had acknowledged. Reports that to the cluster.
void look_for_dropped_relay_log(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// Clears the warning of a possible loss once the server has caught up. Reads no file for that
/// while there is no warning.
void settle_power_loss(const ocf::Call& call, const model::ServerFacts& facts);

/// Clears that warning. Call this when the host has acknowledged nothing that another host needs.
void forget_unproven(const std::string& resource);

} // namespace mmm::mysql
