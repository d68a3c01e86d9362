// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/progress.h"

#include "lib/base/clock.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/host/report.h"

namespace mmm::mysql {

namespace {

/// Each change of an attribute makes the cluster's scheduler run.
constexpr std::int64_t seconds_between_reports = 10;

} // namespace

std::optional<model::HostProgress>
follow_progress(const std::string& resource, const model::ServerFacts& facts, AgentState& state)
{
    const auto name = model::attribute_name("progress", resource);
    if (!state.progress) {
        // Work can also be given up before it is through.
        if (const auto told = state.wanted.find(name); told != state.wanted.end()) {
            told->second.clear();
        }
        return std::nullopt;
    }
    auto now = model::progress_of(*state.progress, facts, wall_clock());
    const bool is_told = !state.wanted[name].empty();
    if (!now || !is_told ||
        now->counted_at - state.progress->counted_at >= seconds_between_reports) {
        state.progress = std::move(now);
        state.wanted[name] = state.progress ? state.progress->to_text() : "";
    }
    return state.progress;
}

void tell_work(const ocf::Call& call, const Settings& settings, model::HostProgress::Work work)
{
    if (const auto told = told_work(settings.resource); !told || told->work != work) {
        model::HostProgress progress;
        progress.work = work;
        progress.since = wall_clock();
        update_agent_state(settings.resource, [&](AgentState& state) {
            state.wanted[model::attribute_name("progress", settings.resource)] = progress.to_text();
        });
    }
    publish(call, settings);
}

void end_work(const std::string& resource, model::HostProgress::Work work)
{
    if (const auto told = told_work(resource); told && told->work == work) {
        update_agent_state(resource, [&](AgentState& state) {
            state.wanted[model::attribute_name("progress", resource)].clear();
        });
    }
}

std::optional<model::HostProgress> told_work(const std::string& resource)
{
    const auto& wanted = read_agent_state(resource).wanted;
    const auto text = wanted.find(model::attribute_name("progress", resource));
    if (text == wanted.end() || text->second.empty()) {
        return std::nullopt;
    }
    auto progress = model::HostProgress::parse(text->second);
    return progress ? std::optional(*std::move(progress)) : std::nullopt;
}

} // namespace mmm::mysql
