// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/checks/monitor_checks.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/format.h"
#include "lib/base/housekeeping.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/following/repair.h"
#include "lib/model/server/preflight.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/checks/check_runner.h"
#include "ocf-agent/mysql/checks/memory_room_job.h"
#include "ocf-agent/mysql/checks/optimize_job.h"
#include "ocf-agent/mysql/host/package_care.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/server/site_environment.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

std::string filter_of_master(const model::HostFacts& self)
{
    return self.is_master && self.facts->link ? self.facts->link->filter : "";
}

Result<model::Checked>
check_variables(const std::string& resource, db::Server& server, const model::HostFacts& self)
{
    using model::Trouble;
    const auto read = server.read_variables();
    RETURN_IF_ERROR(read);
    std::vector<model::Doubt> doubts;
    for (const auto& fault :
         model::promise_faults({self.name, self.address, self.is_master, self.facts, *read})) {
        doubts.emplace_back(Trouble::risk, fault.cause, fault.next);
    }
    // A switchover sets this variable on the writer for a moment.
    for (const auto* name : {"transaction_read_only", "tx_read_only"}) {
        if (self.is_master && self.facts->read_only &&
            model::value_of(read->variables, name) == "ON") {
            doubts.emplace_back(
                Trouble::unfit,
                formatted("{} is ON, so as the writer it would refuse all writes", name),
                formatted("remove it from my.cnf, and SET GLOBAL {}=OFF", name));
            break;
        }
    }
    const auto filter = filter_of_master(self);
    if (!filter.empty()) {
        doubts.emplace_back(
            Trouble::gap,
            cat("its replication filters out changes (",
                filter,
                "), so it cannot take over without data loss"),
            cat("remove that setting, then mmm_clone ", self.name));
    }
    if (self.facts->semi_sync.has_other_receivers && self.facts->read_only) {
        doubts.emplace_back(
            Trouble::risk,
            "a named replication channel is running, so this host sends no semi-sync "
            "acknowledgements",
            "move that channel to the writer");
    }
    // A server whose commits wait does not tell the filters of its log. They change only with a
    // restart, which ends this memory as well.
    const auto log_fault = read->variables.contains("binlog_do_db")
                               ? model::log_fault(*read)
                               : read_agent_state(resource).log_fault;
    if (!log_fault) {
        doubts.emplace_back(
            Trouble::unchecked,
            "not checked: the filters of the binary log, because a commit or a statement may hold "
            "the log's lock");
    } else if (!log_fault->empty() && self.is_master) {
        doubts.emplace_back(Trouble::risk, *log_fault, "remove the filter from my.cnf");
    }
    update_agent_state(resource, [&](AgentState& state) {
        state.log_fault = log_fault;
        want_if_any(model::attribute_name("filter", resource), encode_field(filter), state);
    });
    return model::Checked{doubts};
}

/// A restarted applier shows no error until it fails again.
std::vector<model::Doubt> check_retry(const std::string& resource, const model::ServerFacts& facts)
{
    const auto at_ms = read_agent_state(resource).repaired_at_ms;
    if (!model::is_applier_on_trial(
            facts, at_ms == 0 ? std::nullopt : std::optional(uptime_ms() - at_ms))) {
        return {};
    }
    return {model::Doubt(
        model::Trouble::retry,
        "the replication SQL thread failed a moment ago, and the agent is retrying")};
}

} // namespace

void run_monitor_checks(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self)
{
    using namespace std::chrono_literals;
    constexpr auto any = model::CheckRole::any;
    const auto& resource = settings.resource;
    const bool has_told_of_filter = std::ranges::contains(
        read_agent_state(resource).doubts_of("variables"),
        model::Trouble::gap,
        &model::Doubt::trouble);
    run_if_due(
        call,
        {{"variables", "the server's settings", any, housekeeping_interval(30s), 30s},
         [&](const ocf::Call&) {
             reopen_rotated_logs(settings);
             if (const auto pid = find_server(settings)) {
                 keep_site_environment(settings, *pid);
             }
             return check_variables(resource, server, self);
         }},
        filter_of_master(self).empty() == has_told_of_filter);
    if (call.environment.promotable) {
        run_if_due(call, {{"daemon", {}, any, 10s, 1s}, [&](const ocf::Call&) {
                              return find_overdue_checks(resource);
                          }});
        run_if_due(call, {{"jobs", {}, any, 5s, 1s}, [&](const ocf::Call&) {
                              free_blocked_optimize(settings, *self.facts);
                              free_full_memory_table(call, settings, *self.facts);
                              return check_jobs(resource);
                          }});
        const auto retry = check_retry(resource, *self.facts);
        if (retry != read_agent_state(resource).doubts_of("retry")) {
            update_agent_state(
                resource, [&](AgentState& state) { want_doubts(resource, "retry", retry, state); });
        }
    }
    reopen_socket_directory(settings);
}

} // namespace mmm::mysql
