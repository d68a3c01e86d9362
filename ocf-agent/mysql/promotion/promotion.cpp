// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// If the candidate's disk fails during its promotion, the promotion fails and a later one succeeds
// without loss. The history may skip a number.
#include "ocf-agent/mysql/promotion/promotion.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/config/history_file.h"
#include "lib/model/promotion/proof.h"
#include "lib/node/agent_state.h"
#include "lib/node/log_files.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/following/decisions.h"
#include "ocf-agent/mysql/following/other_site.h"
#include "ocf-agent/mysql/following/own_log.h"
#include "ocf-agent/mysql/promotion/lost_writer.h"
#include "ocf-agent/mysql/promotion/promotion_inputs.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/writer/going_alone.h"
#include "ocf-agent/mysql/writer/own_term.h"
#include "ocf-agent/mysql/writer/writers_survey.h"

#include <algorithm>
#include <map>
#include <utility>

namespace mmm::mysql {

namespace {

using Next = model::PromotionChoice::Next;

constexpr std::chrono::milliseconds promotion_retry{500};

model::ClusterTransition transition_of(const ocf::Call& call)
{
    const auto& lists = call.environment.lists;
    return {lists.demote, lists.stop, lists.start};
}

/// The first call for a term begins its time.
bool may_last_writer_return(const ocf::Call& call, const model::WriterRecord& term)
{
    const auto nodes = cluster::PacemakerTools().read_nodes(call.deadline.within(tool_budget));
    if (nodes && !std::ranges::contains(*nodes, cluster::ListedNode{term.writer, true})) {
        return false;
    }
    bool has_time = false;
    update_agent_state(call.environment.resource, [&](AgentState& state) {
        if (state.writers_chance.move != term.move) {
            state.writers_chance = {term.move, uptime_ms() + model::last_writers_chance.count()};
        }
        has_time = uptime_ms() < state.writers_chance.until_ms;
    });
    return has_time;
}

model::PromotionChoice choose_by_proof(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    model::PromotionInputs& inputs,
    Deadline patience)
{
    const auto decide = [&](const model::PromotionInputs& given) {
        return model::decide_promotion(
            given, transition_of(call), !patience.passed(), wall_clock());
    };
    auto choice = decide(inputs);
    if (choice.next != Next::ask_more) {
        return choice;
    }
    gather_more(call, settings, inputs);
    choice = decide(inputs);
    if (choice.next == Next::open) {
        return choice;
    }
    // On a copy: the term's record goes by what the hosts really have.
    auto lenient = inputs;
    return pass_over_harmless_writes(call, settings, server, lenient.self, lenient.peers)
               ? decide(lenient)
               : choice;
}

model::PromotionChoice with_last_word(
    const ocf::Call& call,
    const model::PromotionInputs& inputs,
    model::PromotionChoice choice,
    bool continues_alone)
{
    if (choice.next != Next::open) {
        return choice;
    }
    const auto& plan = std::get<model::Plan>(choice.decision);
    const bool may_return = model::is_last_writer_worth_waiting_for(inputs, plan) &&
                            may_last_writer_return(call, *inputs.rules.record);
    auto decision = model::decide_opening(inputs, plan, {may_return, continues_alone});
    const auto next = std::holds_alternative<model::Plan>(decision) ? Next::open : Next::refuse;
    return {next, std::move(decision)};
}

Result<model::PromotionInputs> gather_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::vector<std::string>& peers,
    RelayLogs relay_logs)
{
    auto inputs = gather_promotion_inputs(call, settings, server, peers, relay_logs);
    if (inputs && inputs->unread_memory.empty()) {
        RETURN_IF_ERROR(complete_inputs(call, settings, server, *inputs));
        inputs->rules.local_writes =
            find_local_writes(call, settings, server, *inputs, *inputs->self.facts);
        const auto possible_writer = check_former_writers(call, settings, *inputs);
        inputs->rules.possible_writer = possible_writer.value_or("");
        inputs->unread_memory = possible_writer ? "" : possible_writer.error().message;
    }
    return inputs;
}

model::WriterRecord record_of(
    const ocf::Call& call,
    const Settings& settings,
    const Promotion& promotion,
    const model::ServerFacts& facts)
{
    const auto& inputs = promotion.inputs;
    const auto& plan = std::get<model::Plan>(promotion.choice.decision);
    const auto& last = inputs.rules.record;
    model::WriterRecord record;
    record.move = inputs.next_move;
    record.writer = inputs.self.name;
    record.identity = facts.identity;
    record.durability = model::durability_of_new_term(inputs);
    record.opened = facts.executed;
    record.opened_place = facts.binlog_place;
    record.former = last ? last->writer : "";
    record.former_place = facts.link ? facts.link->executed_place : model::LogPlace{};
    record.opened_at_ms = wall_clock_ms();
    record.absent = model::absent_hosts(inputs, transition_of(call));
    record.events = inputs.rules.events;
    record.is_written_first = true;
    record.revision = 1;
    record.files = identity_of_files(settings.datadir);
    record.replicas = model::replicas_of_new_term(inputs);
    record.broken_log = last && last->writer == record.writer ? last->broken_log : "";
    record.possible_loss = plan.possible_loss;
    record.accepted_loss = plan.accepted_loss;
    record.alone_since = plan.opens_alone ? wall_clock() : 0;
    if (last && !(last->possible_loss.empty() && last->accepted_loss.empty())) {
        model::inherit_untold_losses(
            record, *last, config::HistoryFile(settings.resource).read().value_or({}));
    }
    add_opening_places(record, facts, plan, inputs);
    return record;
}

} // namespace

Result<Promotion>
decide_patiently(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    const auto lost_writer = outlast_lost_writer(call, settings);
    RETURN_IF_ERROR(lost_writer);
    auto peers = call.environment.running_peers();
    if (*lost_writer) {
        peers.push_back(**lost_writer);
    }
    const auto patience = call.deadline.within(call.environment.timeout / 6);
    std::map<std::string, model::Transactions> most_held;
    auto relay_logs = RelayLogs::briefly;
    for (bool told = false;;) {
        auto inputs = gather_inputs(call, settings, server, peers, relay_logs);
        RETURN_IF_ERROR(inputs);
        doubt_those_with_less(most_held, *inputs);
        auto choice = choose_by_proof(call, settings, server, *inputs, patience);
        if (relay_logs == RelayLogs::briefly && model::needs_unread_relay_log(*inputs, choice)) {
            relay_logs = RelayLogs::whole;
            continue;
        }
        const bool continues_alone = choice.next == Next::open && model::lacks_replica(*inputs) &&
                                     is_continuing_in_force(call, settings);
        choice = with_last_word(call, *inputs, std::move(choice), continues_alone);
        if (choice.next != Next::wait) {
            return Promotion{*std::move(inputs), std::move(choice)};
        }
        if (!std::exchange(told, true)) {
            log::warning(cat(
                "the promotion is waiting: ", std::get<model::Refusal>(choice.decision).reason));
        }
        pause_for(promotion_retry);
    }
}

Result<model::PromotionChoice>
decide_on_trial(const ocf::Call& call, const Settings& settings, db::Server& server)
{
    auto inputs =
        gather_inputs(call, settings, server, call.environment.running_peers(), RelayLogs::whole);
    RETURN_IF_ERROR(inputs);
    auto choice = choose_by_proof(call, settings, server, *inputs, Deadline::after({}));
    return with_last_word(call, *inputs, std::move(choice), false);
}

Result<model::WriterRecord> begin_term(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const Promotion& promotion,
    const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    // A transaction that has held up the applier may have committed while the plan waited.
    if (const auto writes = promotion.inputs.rules.loss_accepted.empty()
                                ? find_local_writes(call, settings, server, promotion.inputs, facts)
                                : "";
        !writes.empty()) {
        return Error{Errc::refused, model::describe_local_writes(call.environment.node, writes)};
    }
    const auto log = server.read_binary_log();
    RETURN_IF_ERROR(log);
    const auto site = site_number_to_open(call, settings, promotion.inputs.rules.record);
    RETURN_IF_ERROR(site);
    auto record = record_of(call, settings, promotion, facts);
    record.site = *site;
    record.opened =
        record.opened.without(unshared_harmless_writes(call, settings, server, promotion.inputs));
    record.whole_data = log->synced ? mark_of_data(settings.datadir) : "";
    record.has_unsynced_commits =
        !log->synced || read_agent_state(resource).notes.has_unsynced_commits;
    if (auto recorded = TermStore(settings).record(
            record, call.deadline.within(2 * tool_budget), model::EpochStep::promotion);
        !recorded) {
        return std::move(recorded).error().during("recording the writer change");
    }
    // Without this note the host proves less after a crash, and is quarantined instead of rolling
    // back. That is no reason to leave the cluster without a writer.
    log::failure(note_own_term(resource, record, *log));
    // The lease holds from here on.
    auto known = change_agent_state(resource, [&](AgentState& state) {
        state.role.opens(record.writer);
        state.role.promoted_at_ms = uptime_ms();
        state.refusal.clear();
        state.writer_watch = first_watch(state.writer_watch, promotion.inputs);
    });
    if (known && record.is_alone()) {
        known = prepare_opening_alone(call, settings, server, facts);
    }
    RETURN_IF_ERROR(known);
    return record;
}

} // namespace mmm::mysql
