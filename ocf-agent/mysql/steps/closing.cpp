// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/steps/closing.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/look_file.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <utility>

namespace mmm::mysql {

Result<model::Transactions> close_writer(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::string& candidate)
{
    auto before = server.read_facts();
    RETURN_IF_ERROR(before);
    const auto plan = model::plan_demotion(*before, candidate);
    RETURN_IF_ERROR(run_plan(plan, call, settings, server));
    auto facts = server.read_facts();
    if (!facts || !facts->read_only) {
        return Error{Errc::internal, "read_only was set, but the server does not report it as ON"};
    }
    note_look(call.environment.resource, *facts); // load balancers keep sending reads here
    log::notice(cat(call.environment.node, " is read-only at ", facts->executed.to_text()));
    return std::move(facts->executed);
}

} // namespace mmm::mysql
