// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs the rows of a table of checks when they are due, and stores and publishes their doubts.
#pragma once

#include "lib/model/host/check_schedule.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace mmm::mysql {

struct Check {
    model::CheckRule rule;
    /// The call has the check's budget.
    std::function<Result<model::Checked>(const ocf::Call&)> run;
};

/// For a process that lives on.
class CheckRunner {
public:
    CheckRunner(const Settings& settings, std::vector<Check> checks);

    /// One round. Returns the time until the next one, if an unsettled check needs that within
    /// `usual`.
    std::chrono::milliseconds run(ocf::Call call, std::chrono::milliseconds usual);

private:
    const Settings& settings_;
    std::vector<Check> checks_;
    std::map<std::string_view, model::CheckProgress> progress_;
};

/// For a monitor, which has to store when the check is due again. Its judgement publishes the
/// result.
void run_if_due(const ocf::Call& call, const Check& check, bool is_urgent = false);

/// A doubt about the checks of mmm_mond that have not run in time.
model::Checked find_overdue_checks(const std::string& resource);

} // namespace mmm::mysql
