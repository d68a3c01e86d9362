// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/versions.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <algorithm>
#include <string_view>

namespace mmm::mysql {

namespace {

/// Less than the interval of ask_reach(), so that none of its turns is missed.
constexpr std::int64_t versions_hold_ms = 15000;

bool has_rivals(const ocf::Call& call, const Settings& settings)
{
    return call.environment.promotable && settings.masters.size() > 1 &&
           settings.is_master(call.environment.node);
}

Result<model::HostVersions> read_versions(const ocf::Call& call, model::Stored what)
{
    auto found = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name(what, call.environment.resource),
        call.deadline.within(hearsay_budget));
    if (found) {
        found->erase(call.environment.node);
    } else {
        log::warning(found.error().message);
    }
    return found;
}

/// ToldVersions::last_writer.
Result<std::string> promotable_last_writer(const ocf::Call& call, const Settings& settings)
{
    const auto deadline = call.deadline.within(2 * tool_budget);
    const auto term = TermStore(settings).read_last(deadline);
    if (!term || !*term) {
        RETURN_IF_ERROR(term);
        return std::string();
    }
    const auto& writer = (*term)->writer;
    if (writer == call.environment.node || !settings.is_master(writer)) {
        return std::string();
    }
    const cluster::PacemakerTools tools;
    const auto nodes = tools.read_nodes(deadline);
    const auto standby = tools.read_permanent_attribute("standby", writer, deadline);
    const auto score =
        tools.read_node_attribute(cat("master-", call.environment.resource), writer, deadline);
    if (!nodes || !standby || !score) {
        RETURN_IF_ERROR(nodes);
        return (!standby ? standby.error() : score.error());
    }
    const bool is_promotable = std::ranges::contains(*nodes, cluster::ListedNode{writer, true}) &&
                               !parse_boolean(*standby).value_or(false) && !score->starts_with('-');
    return is_promotable ? writer : "";
}

} // namespace

void tell_starting_version(const ocf::Call& call, const Settings& settings)
{
    const auto version = has_rivals(call, settings) ? installed_version(settings) : std::string();
    if (!version.empty()) {
        log::failure(
            cluster::PacemakerTools().set_private_attribute(
                model::attribute_name("starting", call.environment.resource),
                version,
                call.deadline.within(hearsay_budget),
                call.environment.node));
    }
}

void forget_starting_version(const ocf::Call& call, const Settings& settings)
{
    if (has_rivals(call, settings)) {
        // A word that is no version, so that the attribute stays private. The time is its own: a
        // start may have used up all of the action's.
        log::failure(
            cluster::PacemakerTools().set_private_attribute(
                model::attribute_name("starting", call.environment.resource),
                "no",
                Deadline::after(hearsay_budget),
                call.environment.node));
    }
}

void want_version(const ocf::Call& call, const std::string& version, AgentState& state)
{
    state.wanted[model::attribute_name("version", call.environment.resource)] = version;
}

model::VersionStanding ask_versions(
    const ocf::Call& call,
    const Settings& settings,
    const AgentState& state,
    const model::ServerFacts& facts,
    const CachedReach& reach)
{
    const auto& known = state.versions;
    const auto now = uptime_ms();
    const bool may_wait = known.asked_at_ms == 0 || !known.awaited.empty();
    const bool is_due =
        facts.read_only && state.reach != reach && now - known.asked_at_ms >= versions_hold_ms;
    if (!has_rivals(call, settings)) {
        return {};
    }
    if (!may_wait && !is_due) {
        return known;
    }
    const bool writer_known = !state.role.writer.empty() || !facts.read_only;
    model::ToldVersions others;
    // In this order: a host tells its version before it says that it is starting no more.
    if (may_wait && !writer_known) {
        others.starting = read_versions(call, "starting").value_or({});
        others.last_writer = promotable_last_writer(call, settings)
                                 .value_or(known.awaits_last_writer ? known.awaited : "");
    }
    auto running = read_versions(call, "version");
    others.running = running.value_or({});
    auto standing = model::judge_versions(known, facts.version, others, writer_known, now);
    if (!running) {
        standing.older_series = known.older_series;
    }
    return standing;
}

} // namespace mmm::mysql
