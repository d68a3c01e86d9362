// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/host_setup.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/mysql/server/check_settings.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

using ocf::Outcome;

/// With another address in host_map, the next monitor reports it and points replication at it.
void take_new_addresses(const Settings& settings, const std::string& node)
{
    const auto differs = [&](const std::string& host, const std::string& known) {
        const auto mapped = settings.host_map.find(host);
        return mapped != settings.host_map.end() && mapped->second != known;
    };
    const auto state = read_agent_state(settings.resource);
    if (differs(state.role.followed, state.role.followed_address)) {
        forget_followed(settings.resource);
    }
    const auto name = model::attribute_name("address", settings.resource);
    if (const auto told = state.wanted.find(name);
        told != state.wanted.end() && differs(node, told->second)) {
        update_agent_state(settings.resource, [&](AgentState& now) { now.wanted.erase(name); });
    }
}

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
        return Outcome::failure(
            std::move(report).error().during("could not check the host's setup"));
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
    if (outcome.code == ocf::ExitCode::success) {
        take_new_addresses(settings_of(call.parameters), call.environment.node);
    }
    if (outcome.code == ocf::ExitCode::success && ProcessLock::holder(mond_lock_path(resource))) {
        if (auto ended = end_mond(resource, call.deadline); !ended) {
            log::warning(ended.error().message);
        }
        start_mond(call, true);
    }
    return outcome;
}

} // namespace mmm::mysql
