// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/peer_catch_up_job.h"

#include "lib/base/format.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/following/peer_catch_up.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/salvage.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/power_notes.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/steps/plan_runner.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// True if no promotion can be under way, and the data of a master is in doubt.
Result<bool> do_masters_need_comparison(const Settings& settings, Deadline deadline)
{
    const cluster::PacemakerTools tools;
    const auto name_of = [&](model::Stored what) {
        return model::attribute_name(what, settings.resource);
    };
    const auto refusals = tools.read_attribute_of_all(name_of("refusal"), deadline);
    RETURN_IF_ERROR(refusals);
    const auto versions = tools.read_attribute_of_all(name_of("version"), deadline);
    RETURN_IF_ERROR(versions);
    bool is_any_in_doubt = false;
    for (const auto& master : settings.masters) {
        if (model::value_of(*versions, master).empty()) {
            continue; // its server does not run
        }
        if (model::value_of(*refusals, master).empty()) {
            return false;
        }
        const auto crash = tools.read_permanent_attribute(name_of("crashed"), master, deadline);
        RETURN_IF_ERROR(crash);
        is_any_in_doubt = is_any_in_doubt || !crash->empty();
    }
    return is_any_in_doubt;
}

Result<> catch_up_with_peers(const ocf::Call& call, const Settings& settings)
{
    const auto& node = call.environment.node;
    const auto soon = [&] { return call.deadline.within(tool_budget); };
    if (!do_masters_need_comparison(settings, soon()).value_or(false) ||
        current_order(call).kind == model::AdminOrder::Kind::offline) {
        return {};
    }
    const auto last = TermStore(settings).read_last(soon());
    RETURN_IF_ERROR(last);
    const auto nodes = cluster::PacemakerTools().read_attribute_of_all(
        model::attribute_name("version", settings.resource), soon());
    RETURN_IF_ERROR(nodes);
    std::vector<std::string> others;
    for (const auto& [name, version] : *nodes) {
        if (name != node && !version.empty()) {
            others.push_back(name);
        }
    }
    const auto peers = observe_hosts(settings, others, call.deadline.within(peer_budget));
    const auto server = connect_local(settings, call.deadline);
    RETURN_IF_ERROR(server);
    // A refused promotion has not applied the relay log, and the other hosts may be ahead by it.
    if (read_agent_state(settings.resource).role.writer.empty()) {
        apply_what_was_received(call, settings, **server);
    }
    const auto lock = lock_replication(settings.resource, soon());
    if (!lock || !*last || !read_agent_state(settings.resource).role.writer.empty()) {
        return {};
    }
    const auto self = observe_fully(settings, node, **server, soon());
    const auto step = model::plan_peer_catch_up(self, peers, **last);
    if (!step) {
        return {};
    }
    // A new source drops the relay log, which may have had acknowledged transactions.
    if (const auto& link = self.facts->link;
        link && (link->relay_log_lost || !self.facts->unapplied().empty())) {
        const auto source = std::ranges::find(peers, step->host, &model::HostFacts::name);
        RETURN_IF_ERROR(note_fetching_again(call, settings, source->facts->executed.of_writers()));
    }
    const model::Plan plan{
        .steps = {model::StopReplication{}, *step},
        .reasons = {formatted(
            "catching up with {}, so that the hosts can compare their tables", step->host)},
        .possible_loss = {}};
    return run_plan(plan, call, settings, **server);
}

} // namespace

void catch_up_for_comparison(
    const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto& resource = settings.resource;
    const auto state = read_agent_state(resource);
    if (!facts.read_only || !state.role.writer.empty()) {
        forget_job(resource, jobs::peer_catch_up);
    } else if (
        model::needs_proof(settings.durability) && call.environment.promotable &&
        !state.role.quarantine && !state.progress) {
        log::failure(start_job(resource, jobs::peer_catch_up, [=](Deadline deadline) {
            return catch_up_with_peers({call.environment, call.parameters, deadline}, settings);
        }));
    }
}

} // namespace mmm::mysql
