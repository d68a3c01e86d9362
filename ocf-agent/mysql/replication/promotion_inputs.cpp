// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/replication/promotion_inputs.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_report.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/memory/lost_hosts.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

/// How long the servers of other hosts may take to say what they hold. A host whose server is dead
/// refuses at once; one that is cut off costs this much.
constexpr milliseconds look_budget{1000};

/// The operator's word is about the situation at hand, not about one of last week.
constexpr std::int64_t acceptance_lasts_s = 900;

const model::HostFacts* answer_of(const PromotionInputs& inputs, const std::string& host)
{
    const auto found = std::ranges::find(inputs.peers, host, &model::HostFacts::name);
    return found != inputs.peers.end() && found->facts ? &*found : nullptr;
}

/// The writer was demoted in this very transition and says itself what it has.
void note_closing(const ocf::Call& call, PromotionInputs& inputs)
{
    if (!inputs.rules.record) {
        return;
    }
    const auto& writer = inputs.rules.record->writer;
    const auto* host = answer_of(inputs, writer);
    if (host != nullptr && host->facts->read_only &&
        contains(call.environment.lists.demote, writer)) {
        inputs.rules.closed = host->facts->executed;
    }
}

/// Pacemaker counts a host that it has just fenced among those whose server it stops now.
bool is_fenced(const ocf::Call& call, const LostHosts& lost, const std::string& host)
{
    return lost.contains(host) && contains(call.environment.lists.stop, host);
}

/// What those answer that can.
std::vector<model::HostFacts>
ask(const ocf::Call& call, const Settings& settings, const std::vector<std::string>& peers)
{
    const auto lost = lost_hosts(call.environment.resource);
    std::vector<std::string> asked;
    std::vector<model::HostFacts> seen;
    for (const auto& peer : peers) {
        if (is_fenced(call, lost, peer)) {
            model::HostFacts host;
            host.name = peer;
            host.is_master = settings.is_master(peer);
            host.error = "corosync has lost it";
            seen.push_back(std::move(host));
        } else {
            asked.push_back(peer);
        }
    }
    std::ranges::move(
        observe_hosts(
            settings,
            asked,
            call.deadline.within(look_budget),
            call.deadline.within(call.environment.timeout / 3)),
        std::back_inserter(seen));
    return seen;
}

std::string recent(const std::optional<model::LossAcceptance>& acceptance)
{
    const bool counts = acceptance && wall_clock() - acceptance->at_s < acceptance_lasts_s;
    return counts ? to_text(*acceptance) : "";
}

/// A host that waits for an operator's decision about its extra transactions must not keep the
/// others from having a writer.
void ask_for_state(
    const ocf::Call& call, const cluster::PacemakerTools& tools, model::HostFacts& peer)
{
    const model::ReportAttributes names(call.environment.resource);
    const auto state = tools.read_node_attribute(names.state, peer.name, call.deadline);
    peer.quarantined =
        state && model::parse_host_state(*state) == model::HostState::awaiting_recovery;
}

/// The host waits for an operator's decision about what it has: for that its promotion was refused.
bool is_set_apart(
    const ocf::Call& call, const cluster::PacemakerTools& tools, const std::string& host)
{
    const model::ReportAttributes names(call.environment.resource);
    const auto state = tools.read_node_attribute(names.state, host, call.deadline);
    const auto reason = tools.read_node_attribute(names.reason, host, call.deadline);
    return state && reason &&
           model::parse_reason(model::parse_host_state(*state), *reason) ==
               model::HostReason::quarantine;
}

/// All that may have been the writer: the last one may have been taken out of the masters.
std::vector<std::string> possible_writers(const ocf::Call& call, const Settings& settings)
{
    auto hosts = settings.masters;
    std::ranges::copy_if(
        call.environment.lists.all, std::back_inserter(hosts), [&](const std::string& host) {
            return !contains(settings.masters, host);
        });
    return hosts;
}

/// Of the other masters, by their own word: a writer that opened a moment ago may not be in the
/// configuration yet.
std::vector<model::WriterRecord>
read_openings(const ocf::Call& call, const Settings& settings, const ClusterMemory& memory)
{
    std::vector<model::WriterRecord> openings;
    for (const auto& master : settings.masters) {
        auto told = master != call.environment.node
                        ? memory.read_opening(master, call.deadline).value_or(std::nullopt)
                        : std::nullopt;
        if (told) {
            openings.push_back(std::move(*told));
        }
    }
    return openings;
}

/// Whom the cluster told of after the last writer on record.
std::string promoted_since(const model::WriterRecord& last, ToldPromotion told)
{
    const bool is_later = told.at_ms > last.opened_at_ms && told.host != last.writer;
    return is_later ? std::move(told.host) : std::string();
}

/// What a host that does not answer has at most, if anybody knows: it left while the writer went
/// on, or was away when the writer opened and has not been back since.
std::optional<model::Transactions> greatest_of(
    const ocf::Call& call,
    const ClusterMemory& memory,
    const model::PromotionRules& rules,
    const std::string& host)
{
    if (auto had = memory.read_departure(host, call.deadline).value_or(std::nullopt)) {
        return had;
    }
    const bool was_absent = rules.record && contains(rules.record->absent, host);
    const auto back = was_absent ? memory.read_return(host, call.deadline)
                                 : Result<std::uint64_t>(std::uint64_t{0});
    return was_absent && back && *back < rules.record->move ? std::optional(rules.record->opened)
                                                            : std::nullopt;
}

/// As other hosts know them: on a host its own name may stand for loopback.
void add_addresses_of_masters(
    const Settings& settings, const std::string& self, model::PromotionRules& rules)
{
    const auto own = host_address(settings, self).value_or(std::string());
    rules.last_writer_address = is_loopback(own) ? "" : own;
    for (const auto& master : settings.masters) {
        if (master != self) {
            rules.other_masters[master] = host_address(settings, master).value_or(std::string());
        }
    }
}

} // namespace

model::UnprovenHosts read_unproven(const ocf::Call& call)
{
    const cluster::PacemakerTools tools;
    const auto told = tools.read_attribute_of_all(
        model::unproven_attribute(call.environment.resource), call.deadline.within(tool_budget));
    return told ? model::parse_unproven(*told) : model::UnprovenHosts();
}

Result<PromotionInputs> gather_promotion_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::vector<std::string>& peers)
{
    const ClusterMemory memory(call.environment.resource);
    PromotionInputs inputs;
    Result<std::optional<model::WriterRecord>> record;
    std::vector<model::WriterRecord> openings;
    std::vector<std::function<void()>> tasks{
        [&] { inputs.peers = ask(call, settings, peers); },
        [&] { record = memory.read_last_record(possible_writers(call, settings), call.deadline); },
        [&] { openings = read_openings(call, settings, memory); }};
    if (settings.durability == model::Durability::available ||
        peers.size() + 1 < call.environment.lists.all.size()) {
        tasks.emplace_back([&] { inputs.unproven = read_unproven(call); });
    }
    for_each_in_parallel(tasks, [](const std::function<void()>& task) { task(); });
    if (!record) {
        return std::move(record).error();
    }
    // After the others, which may have taken a while: what has arrived here until now counts.
    inputs.self = observe_fully(settings, call.environment.node, server, call.deadline);
    if (!inputs.self.facts) {
        return Error{Errc::query_failed, inputs.self.error};
    }
    inputs.self.quarantined = read_agent_state(call.environment.resource).quarantine.has_value();
    inputs.rules.durability = settings.durability;
    inputs.rules.record = std::move(*record);
    for (auto& opening : openings) {
        inputs.rules.own_moves[opening.writer] = opening.move;
        inputs.rules.record = later_of(std::move(inputs.rules.record), std::move(opening));
    }
    const bool lost_own = has_lost_own(call.environment.resource);
    const auto& executed = inputs.self.facts->executed;
    inputs.rules.has_lost_own = lost_own || lacks_taken_back(call.environment.resource, executed) ||
                                has_unused_gap(call.environment.resource, executed);
    inputs.rules.hosts = call.environment.lists.all;
    if (const auto& last = inputs.rules.record) {
        inputs.rules.events = last->events;
        if (last->writer == call.environment.node) {
            add_addresses_of_masters(settings, last->writer, inputs.rules);
        }
        inputs.rules.writer_lost_end =
            last->writer == call.environment.node
                ? lost_own
                : inputs.unproven && inputs.unproven->contains(last->writer);
        inputs.rules.promoted_since =
            promoted_since(*last, told_promotion(read_agent_state(call.environment.resource)));
        inputs.rules.has_all_it_wrote =
            last->writer == call.environment.node &&
            has_all_written_since(call.environment.resource, settings.datadir, last->move);
    }
    note_closing(call, inputs);
    return inputs;
}

void gather_more(const ocf::Call& call, PromotionInputs& inputs)
{
    const ClusterMemory memory(call.environment.resource);
    const cluster::PacemakerTools tools;
    auto& rules = inputs.rules;
    std::vector<std::function<void()>> tasks;
    for (auto& peer : inputs.peers) {
        tasks.emplace_back([&] { ask_for_state(call, tools, peer); });
    }
    std::vector<std::pair<std::string, std::optional<model::Transactions>>> left;
    for (const auto& host : rules.hosts) {
        if (host != inputs.self.name && answer_of(inputs, host) == nullptr) {
            left.emplace_back(host, std::nullopt);
        }
    }
    for (auto& [host, had] : left) {
        tasks.emplace_back(
            [&, &host = host, &had = had] { had = greatest_of(call, memory, rules, host); });
    }
    if (rules.record && !rules.closed) {
        tasks.emplace_back([&] {
            if (auto closing =
                    memory.read_closing(rules.record->writer, call.deadline).value_or(std::nullopt);
                // An older one is of the time before it opened again.
                closing && closing->at_ms >= rules.record->opened_at_ms) {
                rules.closed = std::move(closing->had);
            }
        });
    }
    bool was_in_vain = false;
    if (answer_of(inputs, rules.promoted_since) != nullptr) {
        tasks.emplace_back([&] { was_in_vain = is_set_apart(call, tools, rules.promoted_since); });
    }
    tasks.emplace_back([&] {
        rules.loss_accepted = recent(memory.read_acceptance(inputs.self.name, call.deadline));
    });
    for_each_in_parallel(tasks, [](const std::function<void()>& task) { task(); });
    if (was_in_vain) {
        rules.promoted_since.clear();
    }
    for (auto& [host, had] : left) {
        if (had) {
            rules.departed[host] = std::move(*had);
        }
    }
}

} // namespace mmm::mysql
