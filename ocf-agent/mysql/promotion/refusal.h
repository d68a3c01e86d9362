// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host whose promotion is refused goes on serving readers (put_off.h), and gets its score back
// when the reason is gone.
#pragma once

#include "lib/db/server.h"
#include "lib/model/promotion/decide.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

namespace mmm::mysql {

/// True if the refused promotion can be postponed, false if it must fail. It must fail if an
/// operator's command waits for its end and the former writer can get its role back, or if the host
/// is quarantined.
bool outlasts_refusal(
    const ocf::Call& call, const model::PromotionInputs& inputs, const model::Refusal& refusal);

/// For a monitor, which holds lock_replication(): decides again, if there is a refusal.
void reconsider_refusal(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql
