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

/// Gathers and decides until the choice is to open, to put off or to refuse. Errors: the local
/// server cannot be asked, or a lost writer stays open.
Result<Promotion>
decide_patiently(const ocf::Call& call, const Settings& settings, db::Server& server);

/// What a promotion would decide now, without waiting for anybody. Nothing is opened.
Result<model::PromotionChoice>
decide_on_trial(const ocf::Call& call, const Settings& settings, db::Server& server);

/// Puts the new term on record, in the cluster and on this host. No client may write before: a host
/// that has this record knows of every writer that has served. `facts` are those of the server,
/// which is ready to open. Errors: the cluster does not take the record, or the role cannot be
/// written.
Result<model::WriterRecord> begin_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const Promotion& promotion,
    const model::ServerFacts& facts);

} // namespace mmm::mysql
