// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides on a promotion, and begins the term.
#pragma once

#include "lib/db/server.h"
#include "lib/model/promotion/decide.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

struct Promotion {
    model::PromotionInputs inputs;
    model::PromotionChoice choice;
};

/// Asks the hosts and decides, repeatedly, until the choice is to promote, to postpone or to
/// refuse. Errors: the local server cannot be asked, or a lost writer stays writable.
Result<Promotion>
decide_patiently(const ocf::Call& call, const Settings& settings, db::Server& server);

/// What a promotion would decide now, without waiting for any host. The server stays read-only.
Result<model::PromotionChoice>
decide_on_trial(const ocf::Call& call, const Settings& settings, db::Server& server);

/// Records the new term, in the cluster and on this host. No client may write before that, so the
/// records name every writer that has served. `facts` are those of the server, which is ready to
/// become writable. Errors: the cluster does not take the record, or the role cannot be written.
Result<model::WriterRecord> begin_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const Promotion& promotion,
    const model::ServerFacts& facts);

} // namespace mmm::mysql
