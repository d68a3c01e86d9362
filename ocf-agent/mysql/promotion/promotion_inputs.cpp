// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/promotion/promotion_inputs.h"

#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/config/history_file.h"
#include "lib/model/promotion/stored_inputs.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"
#include "lib/node/host_address.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/lost_hosts.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;
using AttributeKey = model::StoredAttributes::Key;
using ByHost = model::StoredAttributes::ByHost;

/// How long the servers of other hosts may take to say what they hold. A host whose server is dead
/// refuses at once; one that is cut off costs this much.
constexpr milliseconds look_budget{1000};

/// Pacemaker counts a host that it has just fenced among those whose server it stops now.
bool is_fenced(const ocf::Call& call, const LostHosts& lost, const std::string& host)
{
    return lost.contains(host) && contains(call.environment.lists.stop, host);
}

/// What those answer that can.
std::vector<model::HostFacts>
ask(const ocf::Call& call,
    const Settings& settings,
    const std::vector<std::string>& peers,
    RelayLogs relay_logs)
{
    const auto lost = lost_hosts(call.environment.resource);
    std::vector<std::string> asked;
    std::vector<model::HostFacts> seen;
    for (const auto& peer : peers) {
        if (is_fenced(call, lost, peer)) {
            model::HostFacts host;
            host.name = peer;
            host.is_master = settings.is_master(peer);
            host.error = "it has left the Corosync membership";
            seen.push_back(std::move(host));
        } else {
            asked.push_back(peer);
        }
    }
    std::ranges::move(
        relay_logs == RelayLogs::briefly
            ? observe_hosts(settings, asked, call.deadline.within(look_budget))
            : observe_hosts(
                  settings,
                  asked,
                  call.deadline.within(look_budget),
                  call.deadline.within(call.environment.timeout / 3)),
        std::back_inserter(seen));
    return seen;
}

Result<ByHost> read_attribute(const Settings& settings, const AttributeKey& key, Deadline deadline)
{
    const cluster::PacemakerTools tools;
    const auto name = model::attribute_name(key.what, settings.resource);
    if (key.host.empty()) {
        return tools.read_attribute_of_all(name, deadline.within(tool_budget));
    }
    if (key.what.row == model::Stored("address").row) {
        return ByHost{{key.host, host_address(settings, key.host).value_or({})}};
    }
    const auto text = model::stored::table.at(key.what.row).kind == model::stored::permanent
                          ? tools.read_permanent_attribute(name, key.host, deadline)
                          : tools.read_node_attribute(name, key.host, deadline);
    RETURN_IF_ERROR(text);
    return ByHost{{key.host, *text}};
}

/// Reads all attributes at the same time, while `tasks` run.
Result<> read_attributes(
    const ocf::Call& call,
    const Settings& settings,
    const std::vector<AttributeKey>& keys,
    model::StoredAttributes& attributes,
    std::vector<std::function<void()>> tasks = {})
{
    std::vector<Result<ByHost>> texts(keys.size());
    for (std::size_t i = 0; i < keys.size(); ++i) {
        tasks.emplace_back([&, i] { texts[i] = read_attribute(settings, keys[i], call.deadline); });
    }
    for_each_in_parallel(tasks, [](const std::function<void()>& task) { task(); });
    for (std::size_t i = 0; i < keys.size(); ++i) {
        RETURN_IF_ERROR(texts[i]);
        attributes.add(keys[i], *std::move(texts[i]));
    }
    return {};
}

/// Reads only those `attributes` that `make` misses, because each costs a call of a tool.
PromotionInputs with_missed_attributes(
    const ocf::Call& call,
    const Settings& settings,
    model::StoredAttributes& attributes,
    const std::function<model::MadeInputs()>& make)
{
    auto made = make();
    for (; !made.unread.empty(); made = make()) {
        if (const auto read = read_attributes(call, settings, made.unread, attributes); !read) {
            made.inputs.unread_memory = read.error().message;
            break;
        }
    }
    return std::move(made.inputs);
}

model::StoredValues set_up_of(const ocf::Call& call, const Settings& settings)
{
    const auto& lists = call.environment.lists;
    return {
        .resource = settings.resource,
        .durability = settings.durability,
        .is_durability_default = settings.is_durability_default,
        .continues_alone = continues_alone(call, settings),
        .masters = settings.masters,
        .voters = settings.voters,
        .nodes = lists.all,
        .running = lists.active,
        .demoted = lists.demote};
}

model::OwnMemory own_memory(const Settings& settings, const model::HostNotes& notes)
{
    const auto& state = read_agent_state(settings.resource);
    const auto told = told_promotion(state);
    return {
        .notes = notes,
        .boot = this_boot(),
        .data_mark = mark_of_data(settings.datadir),
        .is_quarantined = state.role.quarantine.has_value(),
        .promoted = told.host,
        .promoted_at_ms = told.at_ms};
}

/// The source of a standby cluster is its last writer, and is asked like a host.
void add_source(const ocf::Call& call, const Settings& settings, PromotionInputs& inputs)
{
    auto& rules = inputs.rules;
    const auto name = rules.record ? rules.record->writer : settings.source;
    if (!model::is_outside(name)) {
        return;
    }
    const auto deadline = call.deadline.within(peer_budget);
    const auto& source =
        inputs.peers.emplace_back(observe_hosts(settings, {name}, deadline).front());
    rules.hosts.push_back(name);
    rules.late.reset();
    if (!source.facts || !source.facts->read_only) {
        return;
    }
    rules.closed = source.facts->executed;
    const auto server = connect_host(settings, name, deadline);
    if (const auto events = server ? (*server)->read_scheduled_events() : server.error()) {
        rules.events.emplace();
        for (const auto& event : *events) {
            if (event.enabled) {
                rules.events->push_back(event.full_name());
            }
        }
    }
}

} // namespace

Result<PromotionInputs> gather_promotion_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::vector<std::string>& peers,
    RelayLogs relay_logs)
{
    auto stored = set_up_of(call, settings);
    std::vector<model::HostFacts> others;
    Result<model::Terms> terms;
    Result<model::RecordEpoch> epoch;
    const auto reported = read_attributes(
        call,
        settings,
        {{"current"},
         {"notes"},
         {"unproven"},
         {"bystander"},
         {"compared", call.environment.node},
         {"crashed", call.environment.node},
         {"highest", call.environment.node}},
        stored.attributes,
        {[&] { others = ask(call, settings, peers, relay_logs); },
         [&] { terms = TermStore(settings).read(call.deadline, stored.nodes); },
         [&] { epoch = read_epoch(settings.resource, call.deadline.within(tool_budget)); }});
    const auto notes = read_host_notes(settings.resource);
    RETURN_IF_ERROR(notes);
    if (!terms && terms.error().code == Errc::malformed_input) {
        return terms.error();
    }
    // After the others, which may have taken a while: what has arrived here until now counts.
    const auto self = observe_fully(settings, call.environment.node, server, call.deadline);
    if (!self.facts) {
        return Error{Errc::query_failed, self.error};
    }
    if (const auto read = !epoch ? epoch.error() : (!terms ? terms.error() : reported); !read) {
        return PromotionInputs{
            .self = self, .peers = others, .rules = {}, .unread_memory = read.error().message};
    }
    stored.terms = *std::move(terms);
    stored.epoch = *std::move(epoch);
    stored.own = own_memory(settings, *notes);
    auto inputs = with_missed_attributes(call, settings, stored.attributes, [&] {
        return model::make_promotion_inputs(stored, self, others);
    });
    auto& rules = inputs.rules;
    // On a host its own name may stand for loopback, under which no replica knows it.
    if (self.facts->uses_gtid && is_loopback(rules.last_writer_address)) {
        rules.last_writer_address.clear();
    }
    inputs.next_move = std::max(
        {stored.terms.next_number(config::HistoryFile(settings.resource).read().value_or({})),
         notes->term.move + 1,
         rules.record ? rules.record->move + 1 : 1});
    add_source(call, settings, inputs);
    return inputs;
}

void gather_more(const ocf::Call& call, const Settings& settings, PromotionInputs& inputs)
{
    model::StoredAttributes attributes;
    inputs = with_missed_attributes(call, settings, attributes, [&] {
        return model::complete_promotion_inputs(
            settings.resource, attributes, inputs, wall_clock());
    });
}

} // namespace mmm::mysql
