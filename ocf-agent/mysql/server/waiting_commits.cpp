// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/waiting_commits.h"

#include "lib/base/wait.h"
#include "lib/model/writer/writer_plans.h"

#include <chrono>

namespace mmm::mysql {

namespace {

/// A replica that works acknowledges one commit or another in this time.
constexpr std::chrono::milliseconds acknowledgement_patience{500};
constexpr std::chrono::milliseconds acknowledgement_look{20};

} // namespace

Result<model::ServerFacts>
watch_waiting_commits(db::Server& server, const model::ServerFacts& first, Deadline deadline)
{
    return ask_until(
        deadline.within(acknowledgement_patience),
        acknowledgement_look,
        [&] { return server.read_facts(); },
        [&](const auto& now) {
            return !now || model::judge_blocked_closing(first, *now) != model::InTheWay::end_server;
        });
}

} // namespace mmm::mysql
