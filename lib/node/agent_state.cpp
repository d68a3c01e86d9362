// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/agent_state.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state_file.h"
#include "lib/node/host_memory.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>

namespace mmm::mysql {

namespace {

/// Nobody holds the state for longer than it takes to read and write a small file.
constexpr std::chrono::milliseconds state_lock_budget{500};

void list_role_fields(auto& table, auto& role)
{
    table.field("writer", role.writer);
    table.field("told_promotion", role.told_promotion);
    table.field("settled_promotion", role.settled_promotion);
    table.field("followed", role.followed);
    table.field("followed_address", role.followed_address);
    table.field("followed_server", role.followed_server);
    table.field("quarantine", role.quarantine);
    table.field("left_alone", role.why_not_following);
    table.field("closed_since_ms", role.closed_since_ms);
    table.field("promoted_at_ms", role.promoted_at_ms);
    table.field_if_set("demoted_at_ms", role.demoted_at_ms);
    table.field("handed_over", role.has_handed_over);
    table.field("closing", role.is_closing);
    table.field("commits_alone", role.commits_alone);
    table.field("writer_lost_at_ms", role.writer_lost_at_ms);
    table.field("heard_closing", role.heard_closing);
    table.field("bystander", role.bystander);
    table.field("told_bound", role.has_told_bound);
    table.field_if_set("without_notes", role.cannot_keep_notes);
    table.field("emptied_relay_log", role.has_emptied_relay_log);
}

void list_cached_fields(auto& table, auto& state)
{
    if (table.has("ping", state.ping)) {
        table.field("ping", state.ping->answered);
        table.field("ping_at_ms", state.ping->at_ms);
    }
    if (table.has("elsewhere", state.neighbours)) {
        table.field("elsewhere", state.neighbours->elsewhere);
        table.field("elsewhere_at_ms", state.neighbours->at_ms);
    }
    if (table.has("reach_at_ms", state.reach)) {
        table.field("unreached", state.reach->why);
        table.field("reach_at_ms", state.reach->at_ms);
        table.field("no_successor", state.reach->has_no_successor);
    }
    if (table.has("order", state.order)) {
        const FieldFormat as_order{
            [](const model::AdminOrder& order) { return model::to_text(order); },
            model::parse_admin_order};
        table.field("order", state.order->order, as_order);
        table.field("order_configuration", state.order->configuration);
        table.field("order_at_ms", state.order->at_ms);
    }
    table.field("differs", state.difference.differs);
    // Under a new name, so that the attributes are read again after an upgrade from 0.6.0.
    table.field("data_configuration", state.difference.configuration);
    table.field_if_set("data_doubt", state.difference.doubt);
    table.field_if_set("lacks_memory_rows", state.difference.lacks_memory_rows);
    table.fields_with_prefix("job.", state.jobs);
    table.field("missed", state.missed.hosts);
    table.field("missed_at_ms", state.missed.at_ms);
    table.field("versions.older_series", state.versions.older_series);
    table.field("versions.awaited", state.versions.awaited);
    table.field("versions.awaited_until_ms", state.versions.awaited_until_ms);
    table.field("versions.asked_at_ms", state.versions.asked_at_ms);
    table.field("versions.awaits_last_writer", state.versions.awaits_last_writer);
}

void list_watch_fields(auto& table, auto& state)
{
    table.field("survey.executed", state.writer_watch.executed);
    table.field("survey.reset", state.writer_watch.was_log_reset);
    table.field("survey.before_reset", state.writer_watch.before_reset);
    table.field("survey.log_file", state.writer_watch.log_file);
    table.field("survey.log_mark", state.writer_watch.log_mark);
    table.fields_with_prefix("survey.id.", state.writer_watch.server_ids);
    table.field("survey.of", state.writer_watch.surveyed);
    table.field("survey.listed_at_ms", state.writer_watch.listed_at_ms);
    table.field("survey.known_hosts", state.writer_watch.known_hosts);
    table.field("survey.unsettled", state.writer_watch.is_unsettled);
    table.field("survey.suspicious", state.writer_watch.is_suspicious);
    table.field("survey.failed", state.writer_watch.has_failed);
    table.field("survey.alone", state.writer_watch.is_alone);
    table.field("commits.progress", state.commits.progress);
    table.field("commits.unchanged_since_ms", state.commits.unchanged_since_ms);
    table.field("commits.listed_at_ms", state.commits.listed_at_ms);
    table.field("commits.wait", state.commits.wait);
    table.field("commits.stalled_since_ms", state.commits.stalled_since_ms);
    table.field_if_set("commits.was_large", state.commits.was_large);
    table.field("alone.confirmed_at_ms", state.alone.confirmed_at_ms);
    table.field_if_set("alone.hosts", state.alone.hosts);
    table.field_if_set("alone.counted_at_ms", state.alone.counted_at_ms);
    table.field("alone.obstacle", state.alone.obstacle);
    table.field("alone.settled_commits", state.alone.settled_commits);
    table.field_if_set("notes.written_at_ms", state.notes.written_at_ms);
    table.field_if_set("notes.compared", state.notes.compared);
    table.field_if_set("notes.report", state.notes.report);
    table.field_if_set("notes.unsynced", state.notes.has_unsynced_commits);
    table.field_if_set("notes.files", state.notes.files);
    table.field("chance.move", state.writers_chance.move);
    table.field("chance.until_ms", state.writers_chance.until_ms);
    table.field("clients.shut_out", state.clients.shut_out);
    table.field("clients.may_move", state.clients.may_move);
    table.field("clients.writer_shut_out", state.clients.is_writer_shut_out);
    table.field_if_set("clients.damaged_file", state.clients.damaged_file);
    table.field_if_set("clients.commit_wait", state.clients.commit_wait);
    table.field_if_set("clients.hung_server", state.clients.hung_server);
    table.field_if_set("clients.added_connections", state.clients.added_connections);
    table.field_if_set("clients.raised_limit", state.clients.raised_limit);
    table.field("busy_since_ms", state.busy_since_ms);
    table.field_if_set("is_stopping", state.is_stopping);
    table.field("report.daemons", state.report_check.daemons);
    table.field("report.changed_ms", state.report_check.changed_ms);
    table.field("report.asked_ms", state.report_check.asked_ms);
}

/// Sentences, one after the other.
std::string print_sentences(const std::vector<std::string>& sentences)
{
    std::vector<std::string> parts;
    for (const auto& sentence : sentences) {
        parts.push_back(encode_field(sentence));
    }
    return join(parts, ";");
}

std::vector<std::string> parse_sentences(std::string_view text)
{
    auto sentences = split(text, ";");
    for (auto& sentence : sentences) {
        sentence = decode_field(sentence);
    }
    return sentences;
}

/// All but AgentState::host (host_memory.h).
void list_state_fields(auto& table, auto& state)
{
    list_role_fields(table, state.role);
    list_cached_fields(table, state);
    list_watch_fields(table, state);
    table.field("progress", state.progress);
    table.field("refusal", state.refusal);
    table.field("published_at", state.published_at);
    table.field("noticed_at_ms", state.noticed_at_ms);
    table.field("writer_left_at_ms", state.writers_loss.left_at_ms);
    table.field("writer_fenced_at_ms", state.writers_loss.fenced_at_ms);
    table.field("compared_configuration", state.compared_configuration);
    table.field("asks_for_move_until_ms", state.asks_for_move_until_ms);
    if (table.has("ring_offer", state.ring_offer)) {
        table.field("ring_offer", *state.ring_offer);
    }
    table.fields_with_prefix("ring_offer.", state.ring_offers);
    table.field("ring_tried_at_ms", state.ring_tried_at_ms);
    table.field("writer_sought_at_ms", state.writer_sought_at_ms);
    table.field("quarantine_compared_at_ms", state.quarantine_compared_at_ms);
    table.field("login_renewed_at_ms", state.login_renewed_at_ms);
    table.field_if_set("repaired_at_ms", state.repaired_at_ms);
    table.field_if_set("fetched_again_at", state.fetched_again_at);
    table.field_if_set("workers_paused", state.workers.paused_setting);
    table.field_if_set("workers_paused_hash_scan", state.workers.paused_hash_scan);
    table.field_if_set("workers_changed_at_ms", state.workers.changed_at_ms);
    table.field_if_set("workers_pause_ms", state.workers.pause_ms);
    table.field_if_set("workers_rate", state.workers.parallel_rate);
    table.field_if_set("workers_pause_was_slower", state.workers.was_slower);
    table.field_if_set("workers_looked_at_ms", state.workers.looked_at_ms);
    table.field_if_set("workers_executed", state.workers.executed);
    table.field_if_set("workers_retries", state.workers.retries);
    table.field_if_set("workers_lag", state.workers.lag_seconds);
    if (table.has("told_events", state.told_events)) {
        table.field("told_events", *state.told_events);
    }
    if (auto& move = state.untold_move; table.has("untold.record", move)) {
        const FieldFormat as_sentences{print_sentences, parse_sentences};
        table.field("untold.record", move->record);
        table.field("untold.heard_closing", move->heard_closing);
        table.field("untold.noticed_at_ms", move->noticed_at_ms);
        table.field("untold.left_at_ms", move->loss.left_at_ms);
        table.field("untold.fenced_at_ms", move->loss.fenced_at_ms);
        table.field("untold.opened_at_ms", move->opened_at_ms);
        table.field_if_set("untold.has_stayed_open", move->has_stayed_open);
        table.field("untold.possible_loss", move->possible_loss, as_sentences);
        table.field("untold.accepted_loss", move->accepted_loss, as_sentences);
    }
    table.fields_with_prefix("doubts.", state.doubts);
    table.fields_with_prefix("overdue.", state.overdue);
    table.fields_with_prefix("due.", state.due);
    if (table.has("log_fault", state.log_fault)) {
        table.field("log_fault", *state.log_fault);
    }
    table.field_if_set("refuses_logins", state.refuses_logins);
    table.fields_with_prefix("wanted.", state.wanted);
    table.fields_with_prefix("published.", state.published);
}

} // namespace

AgentState parse_agent_state(const std::string& resource, const StateValues& values)
{
    AgentState state;
    FieldReader reader(values);
    list_state_fields(reader, state);
    state.host = parse_host_memory(values);
    if (state.host.state == model::HostState::unknown) {
        state.host.flaps = read_flap_window(resource);
    }
    return state;
}

std::vector<model::Doubt> AgentState::doubts_of(std::string_view name) const
{
    const auto found = doubts.find(name);
    return model::parse_doubts(found == doubts.end() ? "" : found->second);
}

bool AgentState::has_doubt(model::Trouble trouble) const
{
    return std::ranges::any_of(doubts, [&](const auto& each) {
        return std::ranges::contains(
            model::parse_doubts(each.second), trouble, &model::Doubt::trouble);
    });
}

ToldPromotion told_promotion(const AgentState& state)
{
    const auto& told = state.role.told_promotion;
    const auto end_of_name = told.rfind(' ');
    const auto at_ms = end_of_name == std::string::npos
                           ? std::nullopt
                           : parse_number<std::int64_t>(told.substr(end_of_name + 1));
    return at_ms ? ToldPromotion{told.substr(0, end_of_name), *at_ms} : ToldPromotion{};
}

std::string promotion_of(const std::string& host)
{
    return cat(host, " ", wall_clock_ms());
}

StateValues print_agent_state(const AgentState& state)
{
    FieldWriter writer;
    list_state_fields(writer, state);
    auto values = writer.values();
    print_host_memory(state.host, values);
    return values;
}

Result<>
change_agent_state(const std::string& resource, const std::function<void(AgentState&)>& change)
{
    const auto lock = FileLock::take(
        model::lock_or_socket(resource, ".state-lock"), Deadline::after(state_lock_budget));
    const auto& before = read_agent_state(resource);
    auto state = before;
    change(state);
    if (state == before) {
        return {}; // most looks find nothing new
    }
    RETURN_IF_ERROR(lock);
    if (state.host.flaps != before.host.flaps) {
        log::failure(write_flap_window(resource, state.host.flaps));
    }
    return save_agent_state(resource, state);
}

Result<FileLock> lock_replication(const std::string& resource, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, ".replication-lock"), deadline);
}

Result<FileLock> lock_term(const std::string& resource, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, ".term-lock"), deadline);
}

Result<FileLock> lock_telling(const std::string& resource, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, ".telling-lock"), deadline);
}

Result<FileLock> lock_neighbours(const std::string& resource, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, ".neighbour-lock"), deadline);
}

Result<FileLock> lock_publication(const std::string& resource, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, ".publication-lock"), deadline);
}

Result<FileLock> lock_notes(const std::string& resource, Deadline deadline)
{
    return FileLock::take(model::lock_or_socket(resource, ".power-lock"), deadline);
}

} // namespace mmm::mysql
