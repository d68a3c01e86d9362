// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The steps of a demotion that spare the clients: all that can be done while writes go on, and the
// end of their sessions.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <string>
#include <vector>

namespace mmm::mysql {

/// A failure of a step before the closing is only logged: the cluster has decided, and the
/// promotion makes sure that nothing is missing. An agent that is killed while it holds commits has
/// failed, so the cluster restarts the server, which ends the hold.
class Handover {
public:
    Handover(const ocf::Call& call, const Settings& settings, db::Server& server);

    void let_catch_up(const std::string& host);
    void end_idle_sessions();
    void let_transactions_finish();

    /// Right after the closing. Does nothing when no commits are held.
    Result<> release_commits();

    /// Of a closed server.
    Result<> end_sessions();

private:
    bool hold_commits(std::chrono::milliseconds time);
    bool has_short_transactions();
    bool have_transactions_finished();
    void end_later(std::vector<model::ClientSession> sessions) const;

    const ocf::Call& call_;
    const Settings& settings_;
    db::Server& server_;
    bool holds_commits_ = false;
};

} // namespace mmm::mysql
