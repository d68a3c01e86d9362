// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a crashed writer had logged and nobody acknowledged: how its next start rolls that back, and
// tells of it.
#pragma once

#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// Before a server is launched: decides what its crash recovery does, and makes the log ready for
/// that. Errors: the notes or the cluster cannot be read, or what is to be rolled back cannot be
/// kept.
Result<Recovery> prepare_recovery(const ocf::Call& call, const Settings& settings);

/// With the server that has started. Nothing that was rolled back goes without a word.
Result<> finish_recovery(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql
