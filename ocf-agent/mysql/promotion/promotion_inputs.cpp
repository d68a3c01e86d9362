// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/promotion/promotion_inputs.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/config/history_file.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/host_report.h"
#include "lib/model/host/voters.h"
#include "lib/model/promotion/last_term.h"
#include "lib/model/promotion/witnesses.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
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

/// The writer was demoted in this very transition and says itself what it has. A host whose
/// promotion was refused is demoted too, so the writer must still have its data.
void note_closing(const ocf::Call& call, PromotionInputs& inputs)
{
    if (!inputs.rules.record) {
        return;
    }
    const auto& writer = inputs.rules.record->writer;
    const auto* host = answer_of(inputs, writer);
    if (host != nullptr && host->facts->read_only &&
        contains(call.environment.lists.demote, writer) &&
        model::does_writer_answer({inputs.self, inputs.peers, inputs.rules})) {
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
            host.error = "it has left the Corosync membership";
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
Result<>
ask_for_state(const ocf::Call& call, const cluster::PacemakerTools& tools, model::HostFacts& peer)
{
    const model::ReportAttributes names(call.environment.resource);
    const auto state = tools.read_node_attribute(names.state, peer.name, call.deadline);
    peer.quarantined =
        state && model::parse_host_state(*state) == model::HostState::awaiting_recovery;
    RETURN_IF_ERROR(state);
    return {};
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

/// Whom the cluster told of after the last writer on record.
std::string promoted_since(const model::WriterRecord& last, ToldPromotion told)
{
    const bool is_later = told.at_ms > last.opened_at_ms && told.host != last.writer;
    return is_later ? std::move(told.host) : std::string();
}

/// The most that a host can have acknowledged, if anybody knows: the host left while the writer
/// went on, or was away when the writer opened and has not been back since.
Result<std::optional<model::Transactions>> greatest_of(
    const ocf::Call& call,
    const ClusterMemory& memory,
    const model::PromotionRules& rules,
    const std::string& host)
{
    auto had = memory.read_departure(host, call.deadline);
    if (!had || *had || !rules.record || !contains(rules.record->absent, host)) {
        return had;
    }
    const auto back = memory.read_return(host, call.deadline);
    RETURN_IF_ERROR(back);
    return *back < rules.record->move ? std::optional(rules.record->opened) : std::nullopt;
}

/// Nothing when no term can be missing: every other master records its terms first, and this host
/// has kept its power, and with it the newest configuration, since its own term began.
std::optional<model::LateRecords> late_records_of(
    const ocf::Call& call,
    const Settings& settings,
    const model::Terms& terms,
    const model::HostNotes& notes,
    const model::PromotionRules& rules)
{
    const auto& node = call.environment.node;
    const auto& last = rules.record;
    const bool has_stayed =
        notes.term.boot == this_boot() && rules.records == model::Records::current;
    const bool was_writer = last && last->writer == node;
    auto others = settings.masters;
    std::erase(others, node);
    if (!last || (terms.are_written_first(others) && (!was_writer || has_stayed))) {
        return std::nullopt;
    }
    model::LateRecords late;
    late.promoted_since =
        promoted_since(*last, told_promotion(read_agent_state(settings.resource)));
    for (const auto& opening : terms.told) {
        late.own_moves[opening.writer] = opening.move;
    }
    for (const auto& master : was_writer ? others : std::vector<std::string>()) {
        late.other_masters[master] = host_address(settings, master).value_or(std::string());
    }
    return late;
}

/// What the cluster has stored, as far as each promotion needs it.
struct StoredInputs {
    Result<model::Terms> terms;
    Result<model::RecordEpoch> epoch;
    Result<bool> are_confirmed;
    Result<Values> reports;
    Result<Values> unproven;
    Result<Values> bystanders;

    [[nodiscard]] Result<> all_read() const
    {
        RETURN_IF_ERROR(epoch);
        RETURN_IF_ERROR(terms);
        RETURN_IF_ERROR(are_confirmed);
        RETURN_IF_ERROR(reports);
        RETURN_IF_ERROR(unproven);
        RETURN_IF_ERROR(bystanders);
        return {};
    }
};

void add_reports_of_hosts(
    const StoredInputs& stored, const model::HostNotes& notes, PromotionInputs& inputs)
{
    auto& rules = inputs.rules;
    for (auto& peer : inputs.peers) {
        if (const auto told = stored.bystanders->find(peer.name);
            told != stored.bystanders->end() && !peer.is_master && !told->second.empty()) {
            peer.bystander = decode_field(told->second);
        }
    }
    for (const auto& [host, text] : *stored.reports) {
        if (!text.empty()) {
            rules.reports[host] = model::NotesReport::parse(text);
        }
    }
    rules.reports[inputs.self.name] = notes.report();
    rules.unproven = model::parse_unproven(*stored.unproven);
    for (const auto& [host, report] : rules.reports) {
        if (report.is_unproven &&
            (host == inputs.self.name || answer_of(inputs, host) != nullptr)) {
            rules.unproven.try_emplace(host);
        }
    }
}

/// Finds the last term, and how far the records can be trusted.
Result<> weigh_records(
    const ocf::Call& call,
    const Settings& settings,
    const StoredInputs& stored,
    PromotionInputs& inputs)
{
    auto& rules = inputs.rules;
    std::vector<model::TermMark> seen;
    for (const auto& [host, report] : rules.reports) {
        seen.push_back(report.last_term);
    }
    auto last = model::find_last_term(*stored.terms, *stored.epoch, settings.resource, seen);
    rules.record = std::move(last.record);
    rules.records = last.records;
    if (rules.records != model::Records::current || *stored.are_confirmed) {
        return {};
    }
    rules.records = model::Records::unconfirmed;
    const auto may_go_alone = may_others_go_alone(call, settings);
    RETURN_IF_ERROR(may_go_alone);
    rules.unheard_node =
        model::find_unheard_node({inputs.self, inputs.peers, rules}, *may_go_alone);
    return {};
}

void add_last_term(
    const ocf::Call& call,
    const Settings& settings,
    const model::Terms& terms,
    const model::HostNotes& notes,
    PromotionInputs& inputs)
{
    auto& rules = inputs.rules;
    const auto history = config::HistoryFile(settings.resource).read().value_or({});
    inputs.next_move = std::max(terms.next_number(history), notes.term.move + 1);
    rules.late = late_records_of(call, settings, terms, notes, rules);
    if (!rules.record) {
        return;
    }
    const auto& last = *rules.record;
    inputs.next_move = std::max(inputs.next_move, last.move + 1);
    rules.events = last.events;
    if (last.writer != call.environment.node) {
        rules.writer_lost_end = rules.unproven.contains(last.writer);
        return;
    }
    // As other hosts know this one: on a host its own name may stand for loopback.
    const auto own = host_address(settings, last.writer).value_or(std::string());
    rules.last_writer_address = is_loopback(own) ? "" : own;
    rules.writer_lost_end = notes.has_lost_own;
    rules.has_lost_own = rules.has_lost_own || notes.is_data_unknown;
    rules.has_all_it_wrote = notes.has_all_written_in(last, mark_of_data(settings.datadir));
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

Result<>
ask_for_closing(const ocf::Call& call, const ClusterMemory& memory, model::PromotionRules& rules)
{
    auto closing = memory.read_closing(rules.record->writer, call.deadline);
    // An older one is of the time before the host opened again; both times are of that host's
    // clock.
    if (closing && *closing && (*closing)->at_ms >= rules.record->opened_at_ms) {
        rules.closed = std::move((*closing)->had);
    }
    RETURN_IF_ERROR(closing);
    return {};
}

} // namespace

Result<PromotionInputs> gather_promotion_inputs(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const std::vector<std::string>& peers)
{
    const auto& resource = call.environment.resource;
    const auto read_of_all = [&](const std::string& name) {
        return cluster::PacemakerTools().read_attribute_of_all(
            name, call.deadline.within(tool_budget));
    };
    PromotionInputs inputs;
    StoredInputs stored;
    auto& terms = stored.terms;
    std::vector<std::function<void()>> tasks{
        [&] { inputs.peers = ask(call, settings, peers); },
        [&] { terms = TermStore(settings).read(call.deadline, call.environment.lists.all); },
        [&] { stored.epoch = read_epoch(resource, call.deadline.within(tool_budget)); },
        [&] { stored.are_confirmed = are_records_confirmed(call); },
        [&] { stored.reports = read_of_all(model::attribute_name("notes", resource)); },
        [&] { stored.unproven = read_of_all(model::attribute_name("unproven", resource)); },
        [&] { stored.bystanders = read_of_all(model::attribute_name("bystander", resource)); }};
    for_each_in_parallel(tasks, [](const std::function<void()>& task) { task(); });
    const auto notes = read_host_notes(resource);
    if (!notes || (!terms && terms.error().code == Errc::malformed_input)) {
        RETURN_IF_ERROR(notes);
        return terms.error();
    }
    // After the others, which may have taken a while: what has arrived here until now counts.
    inputs.self = observe_fully(settings, call.environment.node, server, call.deadline);
    if (!inputs.self.facts) {
        return Error{Errc::query_failed, inputs.self.error};
    }
    inputs.self.quarantined = read_agent_state(resource).role.quarantine.has_value();
    inputs.rules.durability = settings.durability;
    inputs.rules.hosts = model::hosts_without_voters(
        call.environment.lists.all,
        settings.voters,
        settings.masters,
        call.environment.lists.active);
    inputs.rules.has_lost_own = notes->must_leave_gap(inputs.self.facts->executed);
    inputs.rules.masters = settings.masters;
    auto read = stored.all_read();
    if (read) {
        add_reports_of_hosts(stored, *notes, inputs);
        read = weigh_records(call, settings, stored, inputs);
    }
    if (!read) {
        inputs.unread_memory = read.error().message;
        return inputs;
    }
    add_last_term(call, settings, *terms, *notes, inputs);
    note_closing(call, inputs);
    add_source(call, settings, inputs);
    return inputs;
}

void gather_more(const ocf::Call& call, PromotionInputs& inputs)
{
    const ClusterMemory memory(call.environment.resource);
    const cluster::PacemakerTools tools;
    auto& rules = inputs.rules;

    struct Question {
        std::function<Result<>()> ask;
        Result<> answered = {};
    };

    std::vector<Question> questions;
    for (auto& peer : inputs.peers) {
        if (!model::is_outside(peer.name)) {
            questions.push_back({[&] { return ask_for_state(call, tools, peer); }});
        }
    }
    std::vector<std::optional<model::Transactions>> bounds(rules.hosts.size());
    for (std::size_t i = 0; i < bounds.size(); ++i) {
        const auto* answer = answer_of(inputs, rules.hosts[i]);
        const bool may_have_bound = answer == nullptr || !answer->facts->semi_sync.replica_enabled;
        if (rules.hosts[i] != inputs.self.name && may_have_bound &&
            !model::is_outside(rules.hosts[i])) {
            questions.push_back({[&, i] {
                // A host that answers has been back, whatever the record says of its absence.
                const auto bound = answer_of(inputs, rules.hosts[i]) == nullptr
                                       ? greatest_of(call, memory, rules, rules.hosts[i])
                                       : memory.read_departure(rules.hosts[i], call.deadline);
                bounds[i] = bound.value_or(std::nullopt);
                return bound ? Result<>() : bound.error();
            }});
        }
    }
    if (rules.record && !rules.closed && !model::is_outside(rules.record->writer)) {
        questions.push_back({[&] { return ask_for_closing(call, memory, rules); }});
    }
    bool was_in_vain = false;
    if (rules.late && answer_of(inputs, rules.late->promoted_since) != nullptr) {
        questions.push_back({[&] {
            was_in_vain = is_set_apart(call, tools, rules.late->promoted_since);
            return Result<>();
        }});
    }
    questions.push_back({[&] {
        const auto acceptance = memory.read_acceptance(inputs.self.name, call.deadline);
        rules.loss_accepted = recent(acceptance.value_or(std::nullopt));
        return acceptance ? Result<>() : acceptance.error();
    }});
    for_each_in_parallel(questions, [](Question& question) { question.answered = question.ask(); });
    for (const auto& question : questions) {
        inputs.unread_memory =
            question.answered ? inputs.unread_memory : question.answered.error().message;
    }
    if (was_in_vain) {
        rules.late->promoted_since.clear();
    }
    for (std::size_t i = 0; i < bounds.size(); ++i) {
        if (bounds[i]) {
            rules.departed[rules.hosts[i]] = *std::move(bounds[i]);
        }
    }
    inputs.is_complete = true;
}

} // namespace mmm::mysql
