// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host_setup.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/server/check_settings.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

using ocf::Outcome;

} // namespace

ocf::Outcome validate_all(const ocf::Call& call)
{
    const auto settings = settings_of(call.parameters);
    if (auto usable = check_settings(call, settings); !usable) {
        return Outcome::failure(usable.error());
    }
    if (call.environment.check_level < preflight_level) {
        return Outcome::success();
    }
    auto report = look_at_setup(call, settings);
    if (!report) {
        return Outcome::failure(std::move(report).error().during("could not run the preflight"));
    }
    for (const auto& warnings : {report->warnings, cluster_warnings(call)}) {
        std::ranges::for_each(warnings, log::warning);
    }
    if (report->faults.empty()) {
        return Outcome::success();
    }
    std::ranges::for_each(report->faults, log::error);
    return Outcome::failure(ocf::ExitCode::bad_arguments, join(report->faults, "; "));
}

/// Nothing to tell a running server: each action reads the parameters anew. The daemon has those it
/// was started with.
ocf::Outcome reload_agent(const ocf::Call& call)
{
    auto outcome = validate_all(call);
    const auto& resource = call.environment.resource;
    if (outcome.code == ocf::ExitCode::success && ProcessLock::holder(mond_lock_path(resource))) {
        if (auto ended = end_mond(resource, call.deadline); !ended) {
            log::warning(ended.error().message);
        }
        start_mond(call, true);
    }
    return outcome;
}

} // namespace mmm::mysql
