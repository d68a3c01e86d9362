// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/checks/optimize_job.h"

#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/db/blocked_optimize.h"
#include "lib/node/agent_state.h"
#include "lib/node/login_keeper.h"
#include "ocf-agent/mysql/jobs/job_runner.h"

namespace mmm::mysql {

namespace {

/// Another channel's statements are not in `received`, and are left to the operator.
Result<>
skip_if_blocked(const Settings& settings, const model::Transactions& received, Deadline deadline)
{
    auto connection = log_in(settings, {}, deadline);
    RETURN_IF_ERROR(connection);
    const auto found = db::find_blocked_optimize(*connection);
    RETURN_IF_ERROR(found);
    const auto& blocked = *found;
    if (!blocked) {
        return {};
    }
    const auto gtid = model::Transactions::parse(blocked->gtid);
    if (!gtid || !received.covers(*gtid)) {
        return {};
    }
    const auto& resource = settings.resource;
    const auto lock = lock_replication(resource, deadline);
    RETURN_IF_ERROR(lock);
    log::warning(formatted(
        "skipping OPTIMIZE TABLE ({}), which would wait forever for a prepared XA transaction",
        blocked->gtid));
    const auto followed = read_agent_state(resource).role.followed;
    forget_followed(resource);
    RETURN_IF_ERROR(db::skip_optimize(*connection, *blocked));
    return change_role(resource, [&](model::Role& role) { role.followed = followed; });
}

} // namespace

void free_blocked_optimize(const Settings& settings, const model::ServerFacts& facts)
{
    const auto& resource = settings.resource;
    if (!read_agent_state(resource).has_doubt(model::Trouble::applier_blocked)) {
        forget_job(resource, jobs::optimize);
    } else if (facts.family == model::ServerFamily::mysql && facts.uses_gtid && facts.link) {
        log::failure(start_job(
            resource, jobs::optimize, [=, received = facts.link->received](Deadline deadline) {
                return skip_if_blocked(settings, received, deadline);
            }));
    }
}

} // namespace mmm::mysql
