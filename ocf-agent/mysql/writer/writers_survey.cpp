// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/writer/writers_survey.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/promotion/stored_inputs.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/survey.h"
#include "lib/model/writer/writer_plans.h"
#include "lib/node/agent_state.h"
#include "lib/node/log_files.h"
#include "lib/node/observe.h"
#include "lib/node/server_connections.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>

namespace mmm::mysql {

namespace {

constexpr std::int64_t listing_interval_ms = 10000;
constexpr std::chrono::milliseconds members_budget{1000};

/// What the writer's commits wait for at present.
model::Durability durability_in_force(const Settings& settings, const model::SemiSync& semi_sync)
{
    return model::acknowledgement_is_as_wanted(
               semi_sync, settings.durability, settings.acknowledgement_timeout)
               ? settings.durability
               : model::Durability::available;
}

void learn_server_ids(WriterWatch& watch, const std::vector<model::HostFacts>& hosts)
{
    for (const auto& host : hosts) {
        if (host.facts && !model::is_outside(host.name)) {
            watch.server_ids[host.name] = cat(host.facts->identity.server_id);
        }
    }
}

/// A reset begins the files anew, so it shows even when the new GTIDs have passed the old ones.
bool was_log_replaced(db::Server& server, WriterWatch& watch)
{
    const auto mark = model::mark_of_log(beginning_of(watch.log_file));
    if (!mark.empty() && mark == watch.log_mark) {
        return false;
    }
    const auto log = server.read_binary_log();
    const auto files = log ? files_of(log->base) : std::vector<std::filesystem::path>();
    if (files.empty()) {
        return false;
    }
    const auto place = [](const std::filesystem::path& file) {
        return model::LogPlace{file.filename(), 0};
    };
    // A purge leaves later files.
    const bool is_replaced =
        !watch.log_mark.empty() && (!mark.empty() || place(files.back()) < place(watch.log_file));
    watch.log_file = files.back();
    watch.log_mark = model::mark_of_log(beginning_of(files.back()));
    return is_replaced;
}

/// A monitor reads its facts before it has the lock, and mmm_mond may save newer ones meanwhile.
/// So only a new reading shows that the writer has less than before.
model::Transactions written_since(
    const model::Transactions& before, const model::ServerFacts& facts, db::Server& server)
{
    if (auto written = facts.executed.of_writers(); written.covers(before)) {
        return written;
    }
    const auto now = server.read_facts();
    return now ? now->executed.of_writers() : before;
}

/// Also those that are down. A host that was removed from the cluster is a stranger.
Result<> add_other_hosts(
    const ocf::Call& call,
    const Settings& settings,
    WriterWatch& watch,
    model::WriterSurvey& survey)
{
    const auto nodes = cluster::PacemakerTools().read_nodes(call.deadline.within(tool_budget));
    RETURN_IF_ERROR(nodes);
    for (const auto& node : *nodes) {
        if (node.name != survey.self.name &&
            (!contains(settings.voters, node.name) || watch.server_ids.contains(node.name))) {
            survey.other_hosts.push_back(node.name);
        }
    }
    std::erase_if(watch.server_ids, [&](const auto& known) {
        return !contains(survey.other_hosts, known.first) &&
               !std::ranges::contains(survey.members, known.first, &model::HostFacts::name);
    });
    for (const auto& [host, id] : watch.server_ids) {
        survey.host_ids.push_back(parse_number<std::uint32_t>(id).value_or(0));
    }
    return {};
}

/// True if a promotion would take the host for one that acknowledges nothing any more.
Result<bool> is_on_record_as_away(
    const ocf::Call& call,
    const Settings& settings,
    const model::WriterSurvey& survey,
    const std::string& host)
{
    const auto deadline = call.deadline.within(tool_budget);
    const auto bound = ClusterMemory(settings.resource).read_departure(host, deadline);
    RETURN_IF_ERROR(bound);
    const auto member = std::ranges::find(survey.members, host, &model::HostFacts::name);
    if (*bound || (member != survey.members.end() && member->facts)) {
        return bound->has_value(); // an answer ends an absence: model::update_replicas()
    }
    const auto term = TermStore(settings).read_record(survey.self.name, deadline);
    RETURN_IF_ERROR(term);
    const auto back = cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name("back", settings.resource), host, deadline);
    RETURN_IF_ERROR(back);
    return *term && model::has_stayed_away(host, **term, *back);
}

/// Call this after the replicas were listed: a host announces its return before it connects.
Result<> add_departed_hosts(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const WriterWatch& watch,
    model::WriterSurvey& survey)
{
    for (const auto& [host, text] : watch.server_ids) {
        const auto id = parse_number<std::uint32_t>(text).value_or(0);
        const auto is_away = std::ranges::contains(survey.replica_ids, id)
                                 ? is_on_record_as_away(call, settings, survey, host)
                                 : false;
        RETURN_IF_ERROR(is_away);
        if (*is_away) {
            survey.departed[id] = host;
        }
    }
    if (survey.departed.empty()) {
        return {};
    }
    const auto ports = server.read_ports_of_log_readers();
    const auto dead = ports ? count_dead_connections(settings.port, *ports) : ports.error();
    RETURN_IF_ERROR(dead);
    survey.dead_connections = *dead;
    return {};
}

/// Asks the hosts that report to the cluster. `watch` learns their names and addresses.
Result<model::WriterSurvey> ask_members(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    WriterWatch& watch)
{
    const auto addresses = cluster::PacemakerTools().read_attribute_of_all(
        model::ReportAttributes(settings.resource).address, call.deadline.within(hearsay_budget));
    RETURN_IF_ERROR(addresses);
    model::WriterSurvey survey{self, {}, {}, {}, split(watch.known_hosts)};
    survey.self.address = host_address(settings, self.name).value_or({});
    const auto know = [&](const std::string& name) {
        if (!name.empty() && !contains(survey.known_hosts, name)) {
            survey.known_hosts.push_back(name);
        }
    };
    // A lost master reports no address, and its connection from the time of the ring lingers.
    for (const auto& master : settings.masters) {
        if (!contains(survey.known_hosts, master) && !addresses->contains(master)) {
            know(master);
            know(host_address(settings, master).value_or({}));
        }
    }
    std::vector<std::string> members;
    for (const auto& [host, address] : *addresses) {
        know(host);
        know(address);
        if (host != self.name) {
            members.push_back(host);
        }
    }
    watch.known_hosts = join(survey.known_hosts, " ");
    survey.other_masters = settings.masters;
    std::erase(survey.other_masters, self.name);
    survey.before_reset = model::Transactions::parse(watch.before_reset).value_or({});
    auto suspects = survey.other_masters; // only a master's record decides a failover
    if (watch.was_log_reset) {
        std::ranges::copy_if(members, std::back_inserter(suspects), [&](const auto& host) {
            return !settings.is_master(host);
        });
    }
    auto recorded = read_reused_gtids(call, suspects);
    RETURN_IF_ERROR(recorded);
    survey.with_reused_gtids = *std::move(recorded);
    survey.members = observe_hosts(settings, members, call.deadline.within(members_budget));
    learn_server_ids(watch, survey.members);
    RETURN_IF_ERROR(add_other_hosts(call, settings, watch, survey));
    auto after = server.read_facts();
    RETURN_IF_ERROR(after);
    survey.after = *std::move(after);
    return survey;
}

std::vector<model::Doubt>
doubts_of_writer(const model::WriterFindings& findings, const model::WriterRecord& term)
{
    std::vector<model::Doubt> doubts;
    if (!term.strangers.empty()) {
        doubts.push_back(
            {model::Trouble::gap,
             cat(term.strangers, ", so a failover cannot verify that nothing is lost"),
             "switch semi-sync off on that replica (rpl_semi_sync_slave_enabled, "
             "rpl_semi_sync_replica_enabled), and restart its replication I/O thread"});
    }
    const auto trouble = term.broken_log.empty() ? model::Trouble::risk : model::Trouble::gap;
    for (const auto& fault : findings.cut_off) {
        doubts.push_back({trouble, fault.cause, fault.next});
    }
    if (findings.cut_off.empty() && !term.broken_log.empty()) {
        doubts.push_back(
            {trouble, cat("no other master has all of the writer's data: ", term.broken_log)});
    }
    return doubts;
}

/// Gives the doubts to publish; nothing while a finding waits for the next look to confirm it, as
/// replicas connect and leave between two questions.
Result<std::optional<std::vector<model::Doubt>>> judge_and_record(
    const ocf::Call& call,
    const Settings& settings,
    const model::WriterSurvey& survey,
    WriterWatch& watch)
{
    const auto findings = model::judge_survey(survey);
    // At once: by the next survey the writer's GTIDs may have passed those of the hosts.
    RETURN_IF_ERROR(note_reused_gtids(call, findings.newly_with_reused_gtids));
    if (findings.is_reset_judged) {
        watch.before_reset.clear();
    }
    const bool has_found = !findings.strangers.empty() || !findings.cut_off.empty() ||
                           !findings.newly_with_reused_gtids.empty();
    watch.is_suspicious =
        has_found && !watch.is_suspicious &&
        (!read_agent_state(settings.resource).doubts.contains("survey") || watch.has_failed);
    const auto waits = durability_in_force(settings, survey.self.facts->semi_sync);
    const auto log_fault = read_agent_state(settings.resource).log_fault.value_or("");
    const bool is_unsynced = read_agent_state(settings.resource).notes.has_unsynced_commits;
    const auto confirmed = watch.is_suspicious ? model::WriterFindings{} : findings;
    model::WriterRecord term;
    bool are_replicas_settled = true;
    RETURN_IF_ERROR(TermStore(settings).amend(
        survey.self.name,
        [&](model::WriterRecord& record) {
            record.has_unsynced_commits = is_unsynced;
            if (model::needs_proof(settings.durability)) {
                are_replicas_settled = model::update_replicas(record, survey, confirmed.is_covered);
            }
            term = record =
                model::amend_term(record, confirmed, {settings.durability, waits}, log_fault);
        },
        call.deadline.within(tool_budget)));
    if (watch.is_alone && !term.is_alone()) {
        log::notice(
            "a replica has received all transactions that were committed without "
            "semi-sync: there are two copies again");
    }
    watch.is_alone = term.is_alone();
    auto doubts = doubts_of_writer(confirmed, term);
    watch.is_unsettled = !doubts.empty() || term.durability != settings.durability ||
                         findings.is_inconclusive || !are_replicas_settled;
    return watch.is_suspicious ? std::nullopt : std::optional(std::move(doubts));
}

/// What was found before stays. A single failure is not told: the cluster's tools fail for a moment
/// whenever its coordinator changes.
std::optional<std::vector<model::Doubt>>
doubts_after_failure(const std::string& resource, const WriterWatch& watch, const Error& error)
{
    const model::Doubt unchecked{
        model::Trouble::unchecked, "not checked: who acknowledges its commits", "see its log"};
    auto doubts = read_agent_state(resource).doubts_of("survey");
    const bool is_new = watch.has_failed && !std::ranges::contains(doubts, unchecked);
    log::write(
        is_new ? log::Level::warning : log::Level::info,
        cat("could not check the replicas: ", error.message));
    doubts.push_back(unchecked);
    return is_new ? std::optional(std::move(doubts)) : std::nullopt;
}

} // namespace

void survey_replicas(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self)
{
    const auto& facts = *self.facts;
    const auto& resource = settings.resource;
    auto watch = read_agent_state(resource).writer_watch;
    const bool was_alone = watch.is_alone;
    const auto before = model::Transactions::parse(watch.executed).value_or({});
    const auto written = written_since(before, facts, server);
    const bool went_back = was_log_replaced(server, watch) || !written.covers(before);
    if (went_back && before.beyond_has_writes_of(facts.identity, {})) {
        watch.before_reset = watch.executed;
    }
    watch.executed = written.to_text();
    watch.was_log_reset = watch.was_log_reset || went_back;
    const auto seen =
        cat(facts.semi_sync.replicas,
            " ",
            facts.purged.to_text(),
            " ",
            model::to_text(durability_in_force(settings, facts.semi_sync)),
            " ",
            read_agent_state(resource).log_fault.value_or(""),
            read_agent_state(resource).notes.has_unsynced_commits ? " unsynced" : "",
            " read by ");
    const bool may_lift_alone =
        watch.is_alone && facts.semi_sync.source_enabled && facts.semi_sync.replicas > 0;
    const bool is_urgent = went_back || !watch.before_reset.empty() || may_lift_alone ||
                           watch.is_suspicious || !watch.surveyed.starts_with(seen);
    std::optional<std::vector<model::Doubt>> doubts;
    if (call.environment.promotable &&
        (is_urgent || uptime_ms() - watch.listed_at_ms >= listing_interval_ms)) {
        watch.listed_at_ms = uptime_ms();
        const auto readers = server.read_log_readers();
        // A replica that is back may be waiting for the end of its former connection.
        if (readers && std::set(readers->begin(), readers->end()).size() < readers->size()) {
            end_connections_left_behind(settings.port);
        }
        const auto ids = readers ? server.read_replica_ids() : readers.error();
        auto now = ids ? seen + join(*readers, " ") : "";
        for (const auto id : ids.value_or({})) {
            now += cat(" ", id);
        }
        if (is_urgent || watch.is_unsettled || now != watch.surveyed) {
            auto survey = ids ? ask_members(call, settings, server, self, watch) : ids.error();
            if (survey) {
                survey->readers = *readers;
                survey->replica_ids = *ids;
            }
            if (survey && model::needs_proof(settings.durability)) {
                const auto added = add_departed_hosts(call, settings, server, watch, *survey);
                survey = added ? std::move(survey) : added.error();
            }
            const auto judged =
                survey ? judge_and_record(call, settings, *survey, watch) : survey.error();
            watch.surveyed = judged ? now : "";
            doubts = judged ? *judged : doubts_after_failure(resource, watch, judged.error());
            watch.has_failed = !judged;
        }
    }
    update_agent_state(resource, [&](AgentState& state) {
        // mmm_mond may have recorded a killed commit meanwhile.
        watch.is_alone = watch.is_alone || (state.writer_watch.is_alone && !was_alone);
        state.writer_watch = watch;
        if (!watch.is_alone) {
            want_if_any(model::attribute_name("alone", resource), "", state);
        }
        if (doubts) {
            want_doubts(resource, "survey", *doubts, state);
        }
    });
}

WriterWatch first_watch(const WriterWatch& last, const model::PromotionInputs& inputs)
{
    WriterWatch watch{.server_ids = last.server_ids};
    auto known = split(last.known_hosts);
    for (const auto& peer : inputs.peers) {
        if (!peer.address.empty() && !model::is_outside(peer.name) &&
            !contains(known, peer.address)) {
            known.push_back(peer.address);
        }
    }
    watch.known_hosts = join(known, " ");
    // A lost writer's connection from the time of the ring lingers.
    if (const auto& term = inputs.rules.record;
        term && term->writer != inputs.self.name && !model::is_outside(term->writer)) {
        watch.server_ids[term->writer] = cat(term->identity.server_id);
    }
    learn_server_ids(watch, inputs.peers);
    return watch;
}

} // namespace mmm::mysql
