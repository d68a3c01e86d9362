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
#include "lib/node/binlog_archive.h"
#include "lib/node/doubted_tables.h"
#include "lib/node/note_store.h"
#include "ocf-agent/mysql/host/last_ddl.h"
#include "ocf-agent/mysql/host/unsafe_tables.h"
#include "ocf-agent/mysql/memory/kept_attributes.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <unistd.h>

namespace mmm::mysql {

namespace {

Result<std::string> read_own_mark(const ocf::Call& call, model::Stored what)
{
    const auto text = cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name(what, call.environment.resource),
        call.environment.node,
        call.deadline.within(tool_budget));
    RETURN_IF_ERROR(text);
    return with_swept_copy(call, what, *text);
}

} // namespace

Result<> note_unchecked_crash(const ocf::Call& call, const Settings& settings)
{
    const auto& environment = call.environment;
    const auto notes = read_host_notes(environment.resource);
    const bool has_lost_power = !notes || notes->has_lost_power(this_boot());
    // A server removes its pid file as the last step of a clean shutdown.
    const bool has_crashed = has_lost_power || ::access(settings.pid_file.c_str(), F_OK) == 0;
    if (!has_crashed || !environment.promotable) {
        return {};
    }
    const auto unclosed = find_unclosed_tables(settings.datadir);
    model::UncheckedTables crash{
        .tables = {},
        .was_unsynced = notes && notes->may_lack_commits(this_boot()),
        .lost_power_at = has_lost_power && !unclosed.empty() ? wall_clock() : 0};
    if (const auto log = crashed_log_file(environment.resource)) {
        crash.altered = find_tables_of_last_ddl(settings.datadir, *log);
    }
    return note_unchecked_tables(call, crash, unclosed);
}

Result<> note_unchecked_tables(
    const ocf::Call& call, model::UncheckedTables found, const model::TableFileNames& unsafe)
{
    constexpr std::size_t most_named = 5;
    found.tables = model::first_tables({unsafe.begin(), unsafe.end()}, most_named);
    if (found == model::UncheckedTables{}) {
        return {};
    }
    const auto& environment = call.environment;
    const auto text = read_own_mark(call, "crashed");
    RETURN_IF_ERROR(text);
    found.at = wall_clock();
    const auto earlier = model::UncheckedTables::parse(*text).value_or(model::UncheckedTables{});
    const auto crash = found.merged_with(earlier);
    auto listed = earlier.tables.empty()
                      ? model::TableFileNames()
                      : read_doubted_tables(environment.resource, environment.node, earlier);
    if (listed) {
        listed->insert_range(unsafe);
    }
    log::failure(write_doubted_tables(environment.resource, environment.node, crash, listed));
    log::warning(cat(environment.node, ": ", model::describe_crash(crash)));
    RETURN_IF_ERROR(set_kept_attribute(call, "crashed", crash.to_text()));
    // The configuration's file changes a moment later, and the host must not be ONLINE meanwhile.
    return change_agent_state(environment.resource, [&](AgentState& state) {
        state.difference = {
            {}, state.difference.differs, model::describe_crash(crash), !crash.emptied.empty()};
    });
}

CachedDifference ask_for_difference(
    const ocf::Call& call, const CachedDifference& known, const std::string& configuration)
{
    if (!call.environment.promotable || configuration == known.configuration) {
        return known;
    }
    const auto compared = read_own_mark(call, "compared");
    const auto crashed = compared ? read_own_mark(call, "crashed") : compared.error();
    if (!crashed) {
        log::info(crashed.error().message);
        return known;
    }
    const auto comparison = model::LastComparison::parse(*compared);
    const auto crash = model::UncheckedTables::parse(*crashed);
    return {
        configuration,
        comparison && comparison->result == model::DataResult::differs,
        model::describe_doubt_of_data(comparison, crash),
        crash && !crash->emptied.empty()};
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
        RETURN_IF_ERROR(
            cluster::PacemakerTools().set_permanent_attribute(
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
