// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/early_turn.h"

#include "lib/base/log.h"
#include "lib/model/following/follow_by_gtid.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/steps/client_locks.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <chrono>

namespace mmm::mysql {

namespace {

/// A promotion that has nothing to catch up with takes no longer.
constexpr std::chrono::milliseconds time_to_turn{300};

} // namespace

void turn_early(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::ServerFacts& facts,
    const std::string& next_writer)
{
    const auto deadline = call.deadline.within(time_to_turn);
    const auto has_applied = [&](db::Server& where) {
        const auto applied = where.wait_until_applied(facts.held(), deadline);
        return applied && *applied;
    };
    auto next = connect_host(settings, next_writer, deadline);
    if (!next || !has_applied(server) || !has_applied(**next)) {
        return;
    }
    const auto self = observe_local(settings, call.environment.node, server);
    const auto others = observe_hosts(settings, {next_writer}, deadline);
    const auto plan = model::plan_turn(self, others.front());
    Result<> turned;
    turn_despite_hold_ups(
        call, settings, next_writer, [&] { turned = run_plan(plan, call, settings, server); });
    if (!turned) {
        log::warning(turned.error().message);
    }
}

} // namespace mmm::mysql
