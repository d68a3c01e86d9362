// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/power_notes.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/model/writer/power_loss.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/log_files.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <chrono>
#include <filesystem>

namespace mmm::mysql {

namespace {

const std::string boot_key = "boot"; ///< in which the server was started; none when it has ended
const std::string had_key = "had";   ///< what the attribute says; none when all is well
const std::string goal_key = "goal"; ///< what the writer had when it was followed
const std::string relay_log_key = "relay_log"; ///< its directory, if commits wait for what is there
constexpr std::chrono::milliseconds lock_budget{10000};
constexpr std::string_view nobody_knows = "unknown";
constexpr std::string_view empty_goal = "none"; ///< the writer had no transactions yet

std::string memory_of(const std::string& resource)
{
    return cat("/var/lib/mmm-ha/mysql-", resource, ".power");
}

void remember(const std::string& resource, const StateValues& values)
{
    if (auto written = write_state_file(memory_of(resource), values, Lasting::durable); !written) {
        log::warning(written.error().message);
    }
}

std::string this_boot()
{
    return std::string(trim(read_whole_file("/proc/sys/kernel/random/boot_id")));
}

bool has_lost_power(const StateValues& memory)
{
    const auto before = value_of(memory, boot_key);
    return !before.empty() && before != this_boot();
}

void forget_boot(const std::string& resource)
{
    auto memory = read_state_file(memory_of(resource));
    // An older one is that of a server whose start was killed before anybody looked at it.
    if (value_of(memory, boot_key) == this_boot()) {
        memory.erase(boot_key);
        remember(resource, memory);
    }
}

/// What the writer noted when the host left.
std::string had_at_most(const ocf::Call& call)
{
    const auto noted = ClusterMemory(call.environment.resource)
                           .read_departure(call.environment.node, call.deadline.within(tool_budget))
                           .value_or(std::nullopt);
    return noted && !noted->empty() ? noted->to_text() : std::string(nobody_knows);
}

} // namespace

bool has_lost_end(const std::string& resource)
{
    return wrote_unsynced(resource) && has_lost_power(read_state_file(memory_of(resource)));
}

bool may_have_lost_received(const std::string& resource)
{
    const auto memory = read_state_file(memory_of(resource));
    return has_lost_power(memory) || !value_of(memory, had_key).empty();
}

void look_for_power_loss(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto& resource = call.environment.resource;
    const auto lock = lock_power_notes(resource, call.deadline.within(lock_budget));
    if (!lock) {
        log::warning(lock.error().message);
    }
    auto memory = read_state_file(memory_of(resource));
    const auto facts = server.read_facts();
    const auto log = server.read_binary_log();
    const bool lost_power = has_lost_power(memory);
    const bool had_doubt = !value_of(memory, had_key).empty(); // the cluster may still know of it
    const bool was_writer = was_writer_last(resource);
    const bool lost_end = lost_power && was_writer && log && !log->synced;
    if (lost_end) {
        note_lost_own(resource);
        log::warning(
            cat(call.environment.node,
                " has lost its power as the writer, and its server does not sync each commit: what "
                "it wrote last may be lost, or be missing in its binary log only; when another "
                "host is the writer, mmm_clone ",
                call.environment.node));
    }
    const bool is_lossless = settings.durability == model::Durability::lossless;
    // A promotion has decided about what it may lack.
    const bool is_decided = was_writer || (facts && !facts->uses_gtid);
    const auto doubt = model::doubt_after_restart(
        facts ? std::optional(*facts) : std::nullopt,
        {.lost_power = lost_power,
         .relay_synced = log && log->relay_synced,
         .relay_files = !log || has_relay_files(log->relay_base, settings.datadir)});
    if (doubt == model::ReceivedDoubt::unopened) {
        log::warning(
            cat("the server of ",
                call.environment.node,
                " could not read master.info or relay-log.info, so that it is unknown what it had "
                "received; it forgets its source and fetches that again from the writer"));
    }
    if (!is_lossless && lost_end) {
        memory[had_key] = nobody_knows;
        memory.erase(goal_key);
    } else if (is_lossless && is_decided) {
        memory.erase(had_key);
    } else if (is_lossless && doubt != model::ReceivedDoubt::none) {
        memory[had_key] = had_at_most(call);
        memory.erase(goal_key);
    }
    memory[boot_key] = this_boot();
    memory.erase(relay_log_key);
    if (is_lossless && log && !log->relay_synced) {
        // MariaDB tells that only of files that its options name; others are with the data.
        const auto named = std::filesystem::path(log->relay_base).parent_path().string();
        memory[relay_log_key] = named.empty() ? settings.datadir : named;
    }
    remember(resource, memory);
    const auto had = value_of(memory, had_key);
    if (had.empty() && !had_doubt) {
        return;
    }
    if (is_lossless && lost_power && !had.empty() && doubt != model::ReceivedDoubt::unopened) {
        log::warning(
            cat(call.environment.node,
                " has lost its power, and perhaps received transactions that were not on its disk "
                "yet; it fetches them again from the writer"));
    }
    update_agent_state(resource, [&](AgentState& state) {
        state.wanted[model::unproven_attribute(resource)] = had;
    });
    publish(call, settings);
}

void note_server_ended(const std::string& resource, const Settings& settings)
{
    const auto relay_log = value_of(read_state_file(memory_of(resource)), relay_log_key);
    if (relay_log.empty()) {
        forget_boot(resource);
        return;
    }
    // A disk that stalls must not hold up the stop.
    log::failure(run_in_background("mmm-writeback", {}, [=] {
        if (const auto written = write_back(relay_log); !written) {
            log::warning(written.error().message);
            return;
        }
        // The next server may run already, or notes its boot when it has started and this is done.
        const auto lock = lock_power_notes(resource, Deadline::after(lock_budget));
        if (lock && !find_server(settings)) {
            forget_boot(resource);
        }
    }));
}

void note_fetching_again(
    const ocf::Call& call, const Settings& settings, const model::Transactions& received)
{
    const auto& resource = call.environment.resource;
    auto memory = read_state_file(memory_of(resource));
    const auto before = model::Transactions::parse(value_of(memory, had_key));
    if (settings.durability != model::Durability::lossless || !before) {
        return; // nobody_knows is the greater doubt
    }
    const auto had = received.merged_with(*before).to_text();
    memory[had_key] = had;
    memory[goal_key] = had;
    remember(resource, memory);
    update_agent_state(resource, [&](AgentState& state) {
        state.wanted[model::unproven_attribute(resource)] = had;
    });
    publish(call, settings);
}

void note_writers_data(const std::string& resource, const model::Transactions& executed)
{
    auto memory = read_state_file(memory_of(resource));
    if (!value_of(memory, had_key).empty()) {
        const auto goal = executed.of_writers();
        memory[goal_key] = goal.empty() ? std::string(empty_goal) : goal.to_text();
        remember(resource, memory);
    }
}

void settle_power_loss(const ocf::Call& call, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    const auto attribute = model::unproven_attribute(resource);
    const auto wanted = read_agent_state(resource).wanted;
    const auto told = wanted.find(attribute);
    if (told == wanted.end() || told->second.empty()) {
        return;
    }
    auto memory = read_state_file(memory_of(resource));
    const auto goal = model::Transactions::parse(value_of(memory, goal_key));
    // Its promotion has decided about what may be missing.
    const bool is_writer =
        !facts.read_only && read_agent_state(resource).writer == call.environment.node;
    const bool has_goal = (facts.uses_gtid && value_of(memory, goal_key) == empty_goal) ||
                          (goal && !goal->empty() && facts.held().covers(*goal));
    if (!is_writer && !has_goal) {
        return;
    }
    memory.erase(had_key);
    memory.erase(goal_key);
    remember(resource, memory);
    update_agent_state(resource, [&](AgentState& state) { state.wanted[attribute].clear(); });
}

} // namespace mmm::mysql
