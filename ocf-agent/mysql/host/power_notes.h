// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Records that the host may lack transactions that it has acknowledged: it went down while its
// server ran, the server dropped them, or it has other data. Reports that to the cluster until the
// server has them again (lib/model/notes/power_loss.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/notes/host_notes.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// True unless the notes show that the running server holds all that it has acknowledged.
bool may_have_lost_received(const std::string& resource);

/// The present data of this host, whose server has answered with `facts`.
model::OwnData
own_data(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// Returns `data` with the file that the binary log ends in at present.
model::OwnData with_end_of_log(model::OwnData data, const db::BinaryLog& log);

/// What a server with these settings does not sync.
model::Unsynced unsynced_of(const Settings& settings, const db::BinaryLog& log);

/// Waits until the kernel has written those files to the disk. Errors: the system's.
Result<> write_back(const model::Unsynced& unsynced);

/// Call this when the server has started, before this host is recorded as back. Errors: the host
/// cannot record that its server runs, or cannot report a possible loss to the cluster. With
/// durability=lossless such a host must not acknowledge, nor answer as if it had everything.
Result<> check_started_server(const ocf::Call& call, const Settings& settings, db::Server& server);

/// A host that does not recognise its data cannot have acknowledged more than a running writer has.
Result<> settle_unknown_data(
    const ocf::Call& call,
    const Settings& settings,
    const model::ServerFacts& self,
    const model::HostFacts& writer);

/// Records that the server has ended while the host is alive, so the kernel still flushes its
/// writes. What the server did not sync is flushed first, in the background.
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
