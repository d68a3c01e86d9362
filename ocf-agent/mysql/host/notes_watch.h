// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a host's notes true while its server runs, and tells the cluster what they say. Writing
// them twice a minute also shows whether the host can still write them.
#pragma once

#include "lib/db/server.h"
#include "lib/model/server/server_facts.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// For each monitor. Checks a server that the notes do not know, as a start does, and renews the
/// notes in the background when that is due.
void keep_notes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts);

/// Call this with the result of a change of the notes. After a failure the host warns, and with
/// durability=lossless it stops acknowledging, until a change has succeeded.
void judge_notes(const Settings& settings, const Result<>& written);

/// Call this before a server is launched, which answers other hosts before its data is checked.
void withdraw_notes_report(const ocf::Call& call);

/// Tells the cluster the model::NotesReport, if it has changed. The next call repeats a failure.
void report_notes(const ocf::Call& call, const Settings& settings);

} // namespace mmm::mysql
