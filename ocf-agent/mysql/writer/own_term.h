// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The writer keeps its term in the cluster's configuration and in its notes, and writes it again
// wherever it has been removed or replaced.
#pragma once

#include "lib/db/server.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Notes that this host is the writer of the term. Errors: those of the notes.
Result<> note_own_term(
    const std::string& resource, const model::WriterRecord& term, const db::BinaryLog& log);

/// For the writer's monitor. Looks when the configuration has changed, and twice a minute.
void keep_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts);

} // namespace mmm::mysql
