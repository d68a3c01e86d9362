// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/outdated_configuration.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/attribute_names.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <chrono>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds announced_writer_budget{1000};
/// The DC compares the nodes' copies 5 s after the last change, so frequent requests would prevent
/// the comparison.
constexpr std::int64_t configuration_request_interval_ms = 20000;

} // namespace

bool is_configuration_outdated(
    const ocf::Call& call, const Settings& settings, const model::Terms& terms)
{
    const auto term = terms.unrecorded();
    if (!term || term->writer == call.environment.node) {
        return false;
    }
    // A former writer goes on reporting its term after an operator has removed the records.
    const auto seen =
        observe_hosts(settings, {term->writer}, call.deadline.within(announced_writer_budget));
    if (!seen.front().facts || seen.front().facts->read_only) {
        return false;
    }
    // `terms` may have been read in the middle of the promotion.
    const auto record =
        TermStore(settings).read_record(term->writer, call.deadline.within(tool_budget));
    return !record || !*record || (*record)->move < term->move;
}

Result<> request_current_configuration(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto at_ms = read_agent_state(resource).configuration_requested_at_ms;
    if (at_ms != 0 && uptime_ms() - at_ms < configuration_request_interval_ms) {
        return {};
    }
    update_agent_state(
        resource, [](AgentState& state) { state.configuration_requested_at_ms = uptime_ms(); });
    const auto name = model::attribute_name("resync", resource);
    log::warning(
        cat("this host's copy of the cluster's configuration does not name the present writer: "
            "setting and deleting the node attribute ",
            name,
            ", so that Pacemaker replaces this copy"));
    // Without quorum the new epoch could make the outdated copy win.
    RETURN_IF_ERROR(check_quorum(call));
    // cibadmin --bump begins a new epoch too, but does not reset num_updates.
    const cluster::PacemakerTools tools;
    const auto& node = call.environment.node;
    const auto deadline = call.deadline.within(tool_budget);
    RETURN_IF_ERROR(tools.set_permanent_attribute(name, "1", node, deadline));
    return tools.delete_permanent_attribute(name, node, deadline);
}

} // namespace mmm::mysql
