// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What hosts write for each other and for later: node attributes, the state file, the record of the
// last writer, the history of moves. Whatever the text, reading ends, and what was read prints and
// reads back.
#include "lib/base/text.h"
#include "lib/cluster/broker_message.h"
#include "lib/model/history/move_history.h"
#include "lib/model/host/admin_order.h"
#include "lib/model/host/doubts.h"
#include "lib/model/host/health.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/host/host_report.h"
#include "lib/model/host/operator_request.h"
#include "lib/model/notes/power_loss.h"
#include "lib/model/server/cached_pages.h"
#include "lib/model/server/error_log.h"
#include "lib/model/server/event_record.h"
#include "lib/model/server/version_rule.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/agent_state_file.h"
#include "lib/node/host_memory.h"
#include "lib/node/note_store.h"
#include "lib/tools/model/control/prospects.h"
#include "ocf-agent/mysql/memory/cluster_memory.h"
#include "tests/fuzz/fuzz_input.h"

#include <array>

namespace {

using namespace mmm;
using fuzz::require;

/// Of the four checks: others are not written.
void check_attributes(std::string_view text)
{
    const auto encoded = model::encode_checks(model::parse_checks(text));
    require(model::encode_checks(model::parse_checks(encoded)) == encoded);
    const auto state = model::parse_host_state(text);
    require(state == model::HostState::unknown || model::to_text(state) == text);
    const auto order = model::parse_admin_order(text);
    require(model::parse_admin_order(model::to_text(order)) == order);
    model::parse_interval(text);
    model::EventRecord().add_text(text);
}

/// What a server prints, whose reason becomes a line in the cluster's status.
void check_words_of_server(std::string_view text)
{
    require(model::reason_in_log(text).value_or("").find('\n') == std::string::npos);
    require(!model::has_died_of_damage(text) || model::damage_in_log(text, {}).has_value());
    model::error_log_files(model::list_options(text), "/data", "/run/mysqld.pid", "db1");
    model::version_in_banner(text);
}

void check_state_file(std::string_view text)
{
    StateValues values;
    for (const auto& line : split(text, "\n")) {
        const auto [name, value] = fuzz::halves(line, '=');
        values[std::string(name)] = value;
    }
    StateValues printed;
    mysql::print_host_memory(mysql::parse_host_memory(values), printed);
    StateValues again;
    mysql::print_host_memory(mysql::parse_host_memory(printed), again);
    require(again == printed || printed.at("state") == "UNKNOWN");
    mysql::print_agent_state(mysql::parse_agent_state("mysql", values));
    mysql::print_notes(mysql::parse_notes({values, values, values, values}));
}

void check_words_of_hosts(std::string_view text)
{
    require(model::encode_doubts(model::parse_doubts(text)).find('\n') == std::string::npos);
    model::parse_move_request(text);
    model::parse_loss_acceptance(text);
    model::parse_unproven({{"M1", std::string(text)}});
    fuzz::reads_back<model::HostProgress>(text);
    fuzz::reads_back<model::WarmMessage>(text);
    fuzz::reads_back<mysql::Closing>(text);
}

void check_broker_messages(std::string_view text)
{
    if (const auto request = cluster::parse_request(text)) {
        require(cluster::parse_request(cluster::to_message(*request)) == request);
    }
    const auto answer = cluster::parse_answer(text);
    require(cluster::parse_answer(cluster::to_message(answer)) == answer);
}

/// "/replica?lag=5", as anybody may ask.
void check_health_question(std::string_view text)
{
    const auto [path, argument] = fuzz::halves(text, '?');
    const auto [name, value] = fuzz::halves(argument, '=');
    model::QueryArguments arguments;
    if (!argument.empty()) {
        arguments.emplace_back(name, value);
    }
    const auto question = model::parse_health_question(path, arguments);
    require(!question || question->most_lag_seconds.value_or(0) >= 0);
}

void check_writer_record(std::string_view text)
{
    const auto record = model::WriterRecord::parse(text);
    if (record) {
        const auto again = model::WriterRecord::parse(record->to_text());
        require(again && *again == *record);
    }
}

void check_history(std::string_view text)
{
    const auto entries = model::parse_history(text);
    model::render_history(entries, [](std::int64_t seconds) { return std::to_string(seconds); });
    model::render_history_json(entries);
    for (const auto& entry : entries) {
        const auto line = model::print_entry(entry);
        require(line.find('\n') == std::string::npos);
        const auto again = model::parse_entry(line);
        require(again && *again == entry);
        require(!model::parse_history(model::add_to_history(text, entry, text.size() + 1)).empty());
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto [kind, bytes] = fuzz::choice_of(data, size);
    constexpr std::array checks{
        check_attributes,
        check_state_file,
        check_writer_record,
        check_history,
        check_words_of_hosts,
        check_broker_messages,
        check_health_question};
    checks[kind % checks.size()](fuzz::text_of(bytes));
    check_words_of_server(fuzz::text_of(bytes));
    return 0;
}
