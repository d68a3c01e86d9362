// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Executes a plan of lib/model on the local server.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/writer/plan.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <cstddef>
#include <memory>
#include <variant>

namespace mmm::mysql {

/// Carries out a plan on the local server, and logs each step. It stops at the first step that
/// fails. Every prefix of a plan is a safe state, also when the agent is killed there.
class PlanRun {
public:
    /// Logs the plan's reasons. The arguments must outlive this object.
    PlanRun(
        const model::Plan& plan,
        const ocf::Call& call,
        const Settings& settings,
        db::Server& server);
    PlanRun(const PlanRun&) = delete;
    PlanRun& operator=(const PlanRun&) = delete;
    PlanRun(PlanRun&&) = delete;
    PlanRun& operator=(PlanRun&&) = delete;
    ~PlanRun();

    /// Runs the steps before the next one of this type; all steps if there is none.
    template<typename Step>
    Result<> run_before()
    {
        while (!is_done() && !std::holds_alternative<Step>(plan_.steps[next_])) {
            RETURN_IF_ERROR(run_next());
        }
        return {};
    }

    Result<> run_rest();

    [[nodiscard]] bool is_done() const { return next_ == plan_.steps.size(); }

private:
    class StepRunner;

    Result<> run_next();

    const model::Plan& plan_;
    const ocf::Environment& environment_;
    std::unique_ptr<StepRunner> runner_;
    std::size_t next_ = 0;
};

/// Runs all steps.
Result<> run_plan(
    const model::Plan& plan, const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql
