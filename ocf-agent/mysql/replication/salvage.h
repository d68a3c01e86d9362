// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Relay log of a restarted server that nobody may have besides: it is applied from the files.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/writer/host_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// While no writer lives: begins to apply what the last writer sent here before a restart, unless
/// `next_writer`, which is about to be promoted, has that as well. Empty: nobody is yet. When that
/// takes long, the start does not wait for its end: the applier goes on, and this host is not
/// promoted before it is through (put_off.h).
void apply_what_was_received(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::string& next_writer = {});

/// Waits in the background until what was received before the restart is applied, and sees to it
/// that this host can be promoted or follow then.
Result<> end_salvage_in_time(
    const ocf::Call& call, const Settings& settings, const model::HostProgress& progress);

/// For a monitor while nobody is the writer: goes on where the program that waited for the applier
/// of kept relay log has been killed. Without that nobody knows what this host holds. In the
/// background, as the applier may be in the middle of a long statement.
void resume_salvage(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts);

/// Before this host follows `writer`: stops an applier that goes through relay log by file and
/// position for nothing. The writer has all of that, or the program that waited for the end has
/// been killed. True when it did, and `self` has to be read again.
Result<bool> end_needless_salvage(
    const ocf::Call& call,
    db::Server& server,
    const model::ServerFacts& self,
    const model::HostFacts& writer);

/// All that a server holds, also of kept relay log that it is going through: it does not tell that
/// before it stands still. Nothing when nobody knows.
std::optional<model::Transactions>
held_during_salvage(const std::string& resource, const model::ServerFacts& facts);

/// Before a promotion: stops an applier that went through relay log by file and position and is
/// through with it, or was started so by hand. Only then can be read what is left.
Result<> halt_salvage(const ocf::Call& call, db::Server& server);

} // namespace mmm::mysql
