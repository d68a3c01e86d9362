// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Checks whether commits that wait for a replica make progress.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/server/server_facts.h"

namespace mmm::mysql {

/// Polls the server until some of the commits that waited in `first` have finished, or until none
/// has for so long that none will. Returns the last facts read.
Result<model::ServerFacts>
watch_waiting_commits(db::Server& server, const model::ServerFacts& first, Deadline deadline);

} // namespace mmm::mysql
