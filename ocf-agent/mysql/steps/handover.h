// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The steps of a demotion that reduce its impact on clients: everything that can be done while
// writes continue, and the ending of client sessions.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/steps/client_drain.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// A step that fails before the server is read-only is only logged: the cluster has decided, and
/// the promotion verifies that nothing is missing. If the agent is killed while it holds commits,
/// the action has failed. The cluster then restarts the server, which ends the hold.
class Handover {
public:
    Handover(const ocf::Call& call, const Settings& settings, db::Server& server);

    void let_catch_up(const std::string& host);
    void end_idle_sessions();
    void let_transactions_finish();

    /// Call this right after the server became read-only. Does nothing if no commits are held.
    Result<> release_commits();

    /// The server must be read-only already.
    Result<> end_sessions();

private:
    bool hold_commits(std::chrono::milliseconds time);
    void gather_commits();
    Result<> end_all_sessions();
    bool has_short_transactions();
    bool have_transactions_finished();
    void end_later(std::vector<model::ClientSession> sessions) const;

    const ocf::Call& call_;
    const Settings& settings_;
    db::Server& server_;
    bool holds_commits_ = false;
    std::optional<DrainedWriter> drained_;
};

} // namespace mmm::mysql
