// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/agent_state.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/node/agent_state_file.h"
#include "lib/node/host_memory.h"

#include <chrono>
#include <optional>
#include <string_view>

namespace mmm::mysql {

namespace {

constexpr std::string_view published_prefix = "published.";
constexpr std::string_view wanted_prefix = "wanted.";

/// Nobody holds the state for longer than it takes to read and write a small file.
constexpr std::chrono::milliseconds state_lock_budget{500};

std::string run_file(const std::string& resource, std::string_view suffix)
{
    return cat("/run/mmm-ha/mysql-", resource, suffix);
}

Values values_below(const StateValues& values, std::string_view prefix)
{
    Values found;
    for (const auto& [name, value] : values) {
        if (name.starts_with(prefix)) {
            found[name.substr(prefix.size())] = value;
        }
    }
    return found;
}

void parse_answers(const StateValues& values, AgentState& state)
{
    if (values.contains("ping")) {
        state.ping = CachedPing{value_of(values, "ping") == "1", number_of(values, "ping_at_ms")};
    }
    if (values.contains("elsewhere")) {
        state.neighbours = CachedNeighbours{
            static_cast<model::Elsewhere>(number_of(values, "elsewhere")),
            number_of(values, "elsewhere_at_ms")};
    }
    if (values.contains("reach_at_ms")) {
        state.reach = CachedReach{value_of(values, "unreached"), number_of(values, "reach_at_ms")};
    }
    state.missed = {value_of(values, "missed"), number_of(values, "missed_at_ms")};
    state.versions = {
        static_cast<int>(number_of(values, "versions.older_series")),
        value_of(values, "versions.awaited"),
        number_of(values, "versions.awaited_until_ms"),
        number_of(values, "versions.asked_at_ms"),
        number_of(values, "versions.awaits_last_writer") != 0};
    if (values.contains("order")) {
        state.order = CachedOrder{
            value_of(values, "order_configuration"),
            model::parse_admin_order(value_of(values, "order")),
            number_of(values, "order_at_ms")};
    }
}

void print_answers(const AgentState& state, StateValues& values)
{
    if (state.ping) {
        values["ping"] = std::to_string(static_cast<int>(state.ping->answered));
        values["ping_at_ms"] = std::to_string(state.ping->at_ms);
    }
    if (state.neighbours) {
        values["elsewhere"] = std::to_string(static_cast<int>(state.neighbours->elsewhere));
        values["elsewhere_at_ms"] = std::to_string(state.neighbours->at_ms);
    }
    if (state.reach) {
        values["unreached"] = state.reach->why;
        values["reach_at_ms"] = std::to_string(state.reach->at_ms);
    }
    values["missed"] = state.missed.hosts;
    values["missed_at_ms"] = std::to_string(state.missed.at_ms);
    values["versions.older_series"] = std::to_string(state.versions.older_series);
    values["versions.awaited"] = state.versions.awaited;
    values["versions.awaits_last_writer"] = state.versions.awaits_last_writer ? "1" : "0";
    values["versions.awaited_until_ms"] = std::to_string(state.versions.awaited_until_ms);
    values["versions.asked_at_ms"] = std::to_string(state.versions.asked_at_ms);
    if (state.order) {
        values["order_configuration"] = state.order->configuration;
        values["order"] = model::to_text(state.order->order);
        values["order_at_ms"] = std::to_string(state.order->at_ms);
    }
}

void parse_watches(const StateValues& values, AgentState& state)
{
    state.writer_watch = {
        value_of(values, "survey.executed"),
        value_of(values, "survey.of"),
        number_of(values, "survey.listed_at_ms"),
        value_of(values, "survey.known_hosts"),
        number_of(values, "survey.unsettled") != 0,
        number_of(values, "survey.suspicious") != 0,
        number_of(values, "survey.failed") != 0,
        value_of(values, "survey.doubts"),
        number_of(values, "survey.alone") != 0};
    state.commits = {
        value_of(values, "commits.progress"),
        number_of(values, "commits.unchanged_since_ms"),
        number_of(values, "commits.listed_at_ms"),
        model::CommitWait::parse(value_of(values, "commits.wait")),
        number_of(values, "commits.stalled_since_ms")};
    state.alone = {number_of(values, "alone.confirmed_at_ms"), value_of(values, "alone.obstacle")};
    state.writers_chance = {
        static_cast<std::uint64_t>(number_of(values, "chance.move")),
        number_of(values, "chance.until_ms")};
    state.asks_for_move_until_ms = number_of(values, "asks_for_move_until_ms");
    state.promise = {
        number_of(values, "promise.variables_at_ms"),
        value_of(values, "promise.variables"),
        value_of(values, "promise.log_fault"),
        number_of(values, "promise.log_filters") != 0,
        number_of(values, "promise.host_at_ms"),
        value_of(values, "promise.host")};
    state.logins = {
        number_of(values, "logins.tried_at_ms"),
        value_of(values, "logins.failed"),
        value_of(values, "logins.doubts"),
        value_of(values, "logins.accounts"),
        number_of(values, "logins.refusing") != 0};
    state.ring_tried_at_ms = number_of(values, "ring_tried_at_ms");
    state.writer_sought_at_ms = number_of(values, "writer_sought_at_ms");
    state.quarantine_compared_at_ms = number_of(values, "quarantine_compared_at_ms");
    state.login_renewed_at_ms = number_of(values, "login_renewed_at_ms");
    state.site_doubts = value_of(values, "site_doubts");
}

void print_watches(const AgentState& state, StateValues& values)
{
    const auto& survey = state.writer_watch;
    values["survey.executed"] = survey.executed;
    values["survey.of"] = survey.surveyed;
    values["survey.listed_at_ms"] = std::to_string(survey.listed_at_ms);
    values["survey.known_hosts"] = survey.known_hosts;
    values["survey.unsettled"] = survey.is_unsettled ? "1" : "0";
    values["survey.failed"] = survey.has_failed ? "1" : "0";
    values["survey.suspicious"] = survey.is_suspicious ? "1" : "0";
    values["survey.doubts"] = survey.doubts;
    values["survey.alone"] = survey.is_alone ? "1" : "0";
    values["commits.progress"] = state.commits.progress;
    values["commits.unchanged_since_ms"] = std::to_string(state.commits.unchanged_since_ms);
    values["commits.listed_at_ms"] = std::to_string(state.commits.listed_at_ms);
    values["commits.wait"] = state.commits.wait ? state.commits.wait->to_text() : "";
    values["commits.stalled_since_ms"] = std::to_string(state.commits.stalled_since_ms);
    values["alone.confirmed_at_ms"] = std::to_string(state.alone.confirmed_at_ms);
    values["alone.obstacle"] = state.alone.obstacle;
    values["chance.move"] = std::to_string(state.writers_chance.move);
    values["chance.until_ms"] = std::to_string(state.writers_chance.until_ms);
    values["asks_for_move_until_ms"] = std::to_string(state.asks_for_move_until_ms);
    values["promise.variables_at_ms"] = std::to_string(state.promise.variables_at_ms);
    values["promise.variables"] = state.promise.variable_doubts;
    values["promise.log_filters"] = state.promise.has_seen_log_filters ? "1" : "0";
    values["promise.log_fault"] = state.promise.log_fault;
    values["promise.host_at_ms"] = std::to_string(state.promise.host_at_ms);
    values["promise.host"] = state.promise.host_doubts;
    values["logins.tried_at_ms"] = std::to_string(state.logins.tried_at_ms);
    values["logins.failed"] = state.logins.failed;
    values["logins.doubts"] = state.logins.doubts;
    values["logins.accounts"] = state.logins.accounts;
    values["logins.refusing"] = state.logins.is_refusing ? "1" : "0";
    values["ring_tried_at_ms"] = std::to_string(state.ring_tried_at_ms);
    values["writer_sought_at_ms"] = std::to_string(state.writer_sought_at_ms);
    values["quarantine_compared_at_ms"] = std::to_string(state.quarantine_compared_at_ms);
    values["login_renewed_at_ms"] = std::to_string(state.login_renewed_at_ms);
    values["site_doubts"] = state.site_doubts;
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

std::vector<std::string> parse_sentences(const std::string& text)
{
    auto sentences = split(text, ";");
    for (auto& sentence : sentences) {
        sentence = decode_field(sentence);
    }
    return sentences;
}

std::optional<UntoldMove> parse_untold_move(const StateValues& values)
{
    auto record = value_of(values, "untold.record");
    return record.empty() ? std::nullopt
                          : std::optional(UntoldMove{
                                std::move(record),
                                parse_sentences(value_of(values, "untold.possible_loss")),
                                parse_sentences(value_of(values, "untold.accepted_loss")),
                                number_of(values, "untold.noticed_at_ms"),
                                number_of(values, "untold.opened_at_ms"),
                                value_of(values, "untold.heard_closing")});
}

void print_untold_move(const UntoldMove& move, StateValues& values)
{
    values["untold.record"] = move.record;
    values["untold.heard_closing"] = move.heard_closing;
    values["untold.possible_loss"] = print_sentences(move.possible_loss);
    values["untold.accepted_loss"] = print_sentences(move.accepted_loss);
    values["untold.noticed_at_ms"] = std::to_string(move.noticed_at_ms);
    values["untold.opened_at_ms"] = std::to_string(move.opened_at_ms);
}

} // namespace

AgentState parse_agent_state(const std::string& resource, const StateValues& values)
{
    AgentState state;
    state.role.writer = value_of(values, "writer");
    state.role.told_promotion = value_of(values, "told_promotion");
    state.role.settled_promotion = value_of(values, "settled_promotion");
    state.role.followed = value_of(values, "followed");
    state.role.followed_address = value_of(values, "followed_address");
    if (auto quarantine = value_of(values, "quarantine"); !quarantine.empty()) {
        state.role.quarantine = std::move(quarantine);
    }
    state.role.why_not_following = value_of(values, "left_alone");
    if (auto progress = model::HostProgress::parse(value_of(values, "progress"))) {
        state.progress = std::move(*progress);
    }
    state.host = parse_host_memory(values);
    if (state.host.state == model::HostState::unknown) {
        state.host.flaps = read_flap_window(resource);
    }
    parse_answers(values, state);
    state.published_at = number_of(values, "published_at");
    state.report_check = {
        value_of(values, "report.daemons"),
        number_of(values, "report.changed_ms"),
        number_of(values, "report.asked_ms")};
    state.untold_move = parse_untold_move(values);
    state.compared_configuration = value_of(values, "compared_configuration");
    state.role.closed_since_ms = number_of(values, "closed_since_ms");
    state.role.followed_server = value_of(values, "followed_server");
    state.role.has_handed_over = value_of(values, "handed_over") == "1";
    state.role.commits_alone = number_of(values, "commits_alone") != 0;
    state.role.writer_lost_at_ms = number_of(values, "writer_lost_at_ms");
    state.role.heard_closing = value_of(values, "heard_closing");
    state.refusal = value_of(values, "refusal");
    state.role.is_closing = number_of(values, "closing") != 0;
    state.role.bystander = value_of(values, "bystander");
    state.role.has_told_bound = number_of(values, "told_bound") != 0;
    state.role.has_emptied_relay_log = number_of(values, "emptied_relay_log") != 0;
    parse_watches(values, state);
    state.noticed_at_ms = number_of(values, "noticed_at_ms");
    if (const auto told = values.find("told_events"); told != values.end()) {
        state.told_events = told->second;
    }
    state.wanted = values_below(values, wanted_prefix);
    state.published = values_below(values, published_prefix);
    return state;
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
    StateValues values;
    values["writer"] = state.role.writer;
    values["told_promotion"] = state.role.told_promotion;
    values["settled_promotion"] = state.role.settled_promotion;
    values["followed"] = state.role.followed;
    values["followed_address"] = state.role.followed_address;
    values["quarantine"] = state.role.quarantine.value_or("");
    values["left_alone"] = state.role.why_not_following;
    values["progress"] = state.progress ? state.progress->to_text() : "";
    print_host_memory(state.host, values);
    print_answers(state, values);
    values["published_at"] = std::to_string(state.published_at);
    values["report.daemons"] = state.report_check.daemons;
    values["report.changed_ms"] = std::to_string(state.report_check.changed_ms);
    values["report.asked_ms"] = std::to_string(state.report_check.asked_ms);
    if (state.untold_move) {
        print_untold_move(*state.untold_move, values);
    }
    values["compared_configuration"] = state.compared_configuration;
    values["closed_since_ms"] = std::to_string(state.role.closed_since_ms);
    values["followed_server"] = state.role.followed_server;
    values["handed_over"] = state.role.has_handed_over ? "1" : "0";
    values["closing"] = std::to_string(state.role.is_closing ? 1 : 0);
    values["commits_alone"] = state.role.commits_alone ? "1" : "0";
    values["writer_lost_at_ms"] = std::to_string(state.role.writer_lost_at_ms);
    values["heard_closing"] = state.role.heard_closing;
    values["refusal"] = state.refusal;
    values["bystander"] = state.role.bystander;
    values["told_bound"] = state.role.has_told_bound ? "1" : "0";
    values["emptied_relay_log"] = state.role.has_emptied_relay_log ? "1" : "0";
    print_watches(state, values);
    values["noticed_at_ms"] = std::to_string(state.noticed_at_ms);
    if (state.told_events) {
        values["told_events"] = *state.told_events;
    }
    for (const auto& [name, value] : state.wanted) {
        values[cat(wanted_prefix, name)] = value;
    }
    for (const auto& [name, value] : state.published) {
        values[cat(published_prefix, name)] = value;
    }
    return values;
}

Result<>
change_agent_state(const std::string& resource, const std::function<void(AgentState&)>& change)
{
    const auto lock =
        FileLock::take(run_file(resource, ".state-lock"), Deadline::after(state_lock_budget));
    const auto& before = read_agent_state(resource);
    auto state = before;
    change(state);
    if (state == before) {
        return {}; // most looks find nothing new
    }
    if (!lock) {
        return lock.error();
    }
    if (state.host.flaps != before.host.flaps) {
        log::failure(write_flap_window(resource, state.host.flaps));
    }
    return save_agent_state(resource, state);
}

Result<FileLock> lock_replication(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".replication-lock"), deadline);
}

Result<FileLock> lock_telling(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".telling-lock"), deadline);
}

Result<FileLock> lock_record(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".record-lock"), deadline);
}

Result<FileLock> lock_logins(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".login-lock"), deadline);
}

Result<FileLock> lock_site(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".site-lock"), deadline);
}

Result<FileLock> lock_publication(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".publication-lock"), deadline);
}

Result<FileLock> lock_notes(const std::string& resource, Deadline deadline)
{
    return FileLock::take(run_file(resource, ".power-lock"), deadline);
}

} // namespace mmm::mysql
