// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/data_doubts.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/note_store.h"
#include "ocf-agent/mysql/host/promise_watch.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <unistd.h>

namespace mmm::mysql {

void note_unchecked_crash(const ocf::Call& call, const Settings& settings)
{
    const auto& environment = call.environment;
    const auto notes = read_host_notes(environment.resource);
    // A server removes its pid file as the last step of a clean shutdown.
    const bool has_crashed = ::access(settings.pid_file.c_str(), F_OK) == 0 || !notes ||
                             notes->has_lost_power(this_boot());
    if (!has_crashed || !environment.promotable) {
        return;
    }
    const auto tables = find_tables_without_transactions(settings.datadir);
    const bool was_unsynced = notes && notes->may_lack_commits(this_boot());
    if (!was_unsynced && (!tables || tables->empty())) {
        return; // the monitor reports a data directory that cannot be read
    }
    const model::UncheckedTables crash{wall_clock(), tables.value_or({}), was_unsynced};
    log::warning(
        cat(environment.node, ": ", model::describe_crash(crash), ". Next: mmm_control compare"));
    log::failure(cluster::PacemakerTools().set_permanent_attribute(
        model::attribute_name("crashed", environment.resource),
        crash.to_text(),
        environment.node,
        call.deadline.within(tool_budget)));
}

CachedDifference ask_for_difference(
    const ocf::Call& call, const CachedDifference& known, const std::string& configuration)
{
    const auto& environment = call.environment;
    if (!environment.promotable || configuration == known.configuration) {
        return known;
    }
    const auto text = cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name("compared", environment.resource),
        environment.node,
        call.deadline.within(tool_budget));
    if (!text) {
        log::info(text.error().message);
        return known;
    }
    const auto comparison = model::LastComparison::parse(*text);
    return {configuration, comparison && comparison->result == model::DataResult::differs};
}

Result<> note_reused_gtids(const ocf::Call& call, const std::vector<std::string>& hosts)
{
    const model::LastComparison finding{
        .at = wall_clock(),
        .reference = call.environment.node,
        .result = model::DataResult::differs,
        .has_reused_gtids = true};
    for (const auto& host : hosts) {
        log::warning(cat(host, ": ", model::describe_difference(finding), "; mmm_clone ", host));
        RETURN_IF_ERROR(cluster::PacemakerTools().set_permanent_attribute(
            model::attribute_name("compared", call.environment.resource),
            finding.to_text(),
            host,
            call.deadline.within(tool_budget)));
    }
    return {};
}

Result<std::vector<std::string>>
read_reused_gtids(const ocf::Call& call, const std::vector<std::string>& hosts)
{
    std::vector<std::string> found;
    for (const auto& host : hosts) {
        const auto text = cluster::PacemakerTools().read_permanent_attribute(
            model::attribute_name("compared", call.environment.resource),
            host,
            call.deadline.within(tool_budget));
        RETURN_IF_ERROR(text);
        const auto last = model::LastComparison::parse(*text);
        if (last && last->has_reused_gtids && last->reference == call.environment.node) {
            found.push_back(host);
        }
    }
    return found;
}

Result<> note_ring_write(const ocf::Call& call, const std::vector<std::string>& tables)
{
    constexpr std::size_t most_named = 5;
    // Each change of the attribute disturbs the cluster, and the writes may go on all day.
    constexpr std::int64_t least_interval_s = 10;
    const cluster::PacemakerTools tools;
    const auto& node = call.environment.node;
    const auto name = model::attribute_name("written", call.environment.resource);
    const auto deadline = call.deadline.within(tool_budget);
    const auto text = tools.read_permanent_attribute(name, node, deadline);
    RETURN_IF_ERROR(text);
    const auto before = model::UncheckedTables::parse(*text).value_or(model::UncheckedTables{});
    model::UncheckedTables write{wall_clock(), before.tables};
    for (const auto& table : tables) {
        if (!contains(write.tables, table) && write.tables.size() <= most_named) {
            write.tables.push_back(write.tables.size() < most_named ? table : "further tables");
        }
    }
    if (write.tables != before.tables) {
        log::warning(
            cat(node, ": ", model::describe_ring_write(write), ". Next: mmm_control compare"));
    } else if (write.at - before.at < least_interval_s) {
        return {};
    }
    return tools.set_permanent_attribute(name, write.to_text(), node, deadline);
}

} // namespace mmm::mysql
