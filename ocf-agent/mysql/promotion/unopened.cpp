// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/promotion/unopened.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/promotion/put_off.h"
#include "ocf-agent/mysql/steps/closing.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Of relay log from before a restart, which is applied by position: only the plan tells how far.
std::optional<model::HostProgress>
find_unsalvaged(const model::Plan& plan, const model::ServerFacts& facts)
{
    const auto salvages = [](const model::Step& step) {
        return std::holds_alternative<model::ApplyKeptRelayLog>(step);
    };
    if (std::ranges::none_of(plan.steps, salvages)) {
        return std::nullopt;
    }
    for (const auto& step : plan.steps) {
        if (const auto* wait = std::get_if<model::WaitUntilApplied>(&step)) {
            const auto now = wall_clock();
            return model::progress_of(
                {.since = now, .goal = wait->transactions, .goal_place = {}}, facts, now);
        }
    }
    return std::nullopt;
}

} // namespace

ocf::Outcome promotion_failed(const Error& error)
{
    return ocf::Outcome::failure(ocf::ExitCode::generic, cat("could not promote: ", error.message));
}

Result<bool> close_if_open(
    const ocf::Call& call, const Settings& settings, db::Server& server, std::string_view why)
{
    const auto facts = server.read_facts();
    if (!facts || facts->read_only) {
        RETURN_IF_ERROR(facts);
        return false;
    }
    log::warning(cat(call.environment.node, why));
    RETURN_IF_ERROR(close_writer(call, settings, server, {}));
    return true;
}

ocf::Outcome put_off_closed(
    const ocf::Call& call, const Settings& settings, db::Server& server, const PutOff& why)
{
    if (auto closed = close_if_open(call, settings, server, opened_by_hand); !closed) {
        return promotion_failed(closed.error());
    }
    for (;;) {
        auto outcome = put_off_promotion(call, settings, why);
        const auto was_open = close_if_open(call, settings, server, opened_by_hand);
        if (!was_open) {
            return promotion_failed(was_open.error());
        }
        if (!*was_open || outcome.code == ocf::ExitCode::success || call.deadline.passed()) {
            return outcome;
        }
    }
}

ocf::Outcome put_off_or_fail(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::Plan& plan,
    const Error& error)
{
    const auto facts =
        error.code == Errc::timeout ? server.read_facts() : Result<model::ServerFacts>(error);
    if (!facts) {
        return promotion_failed(error);
    }
    if (const auto work = model::find_unapplied(*facts, wall_clock())) {
        return put_off_closed(call, settings, server, *work);
    }
    const auto rest = find_unsalvaged(plan, *facts);
    if (!rest) {
        return promotion_failed(error);
    }
    auto outcome = put_off_closed(call, settings, server, *rest);
    log::failure(end_salvage_in_time(call, settings, *rest));
    return outcome;
}

} // namespace mmm::mysql
