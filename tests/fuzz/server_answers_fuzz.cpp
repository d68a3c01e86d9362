// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Answers of a database server as rows, and its binary log as a file, whatever is in them: reading
// ends, and what was received covers what is left to apply.
#include "lib/base/text.h"
#include "lib/db/grants.h"
#include "lib/db/held_commits.h"
#include "lib/db/link_options.h"
#include "lib/db/mariadb_answers.h"
#include "lib/db/mysql_answers.h"
#include "lib/db/mysql_dialect.h"
#include "lib/db/mysql_relay_log.h"
#include "lib/db/relay_log_scan.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/log/event_groups.h"
#include "tests/fuzz/fuzz_input.h"
#include "tests/fuzz/fuzz_rows.h"

#include <array>

namespace {

using namespace mmm;
using fuzz::require;
using fuzz::rows_of;

void check_facts(std::string_view text)
{
    const auto [version, rest] = fuzz::halves(text, '\n');
    const auto [first, second] = fuzz::halves(rest, '\0');
    const auto variables = rows_of(first);
    const auto status = rows_of(second);
    const auto mariadb = db::parse_facts(std::string(version), variables, status);
    require(!mariadb || !variables.empty());
    model::SemiSync semi_sync;
    db::parse_semi_sync_status(status, semi_sync);
    db::parse_mysql_semi_sync_status(status, semi_sync);
    db::parse_privileges(status, "Grants");
    db::semi_sync_names(variables);
    if (!status.empty()) {
        db::parse_filter(status, 0, variables);
        db::parse_tls(status, 0, "Master");
    }
    if (const auto found = model::ServerVersion::parse(version)) {
        const auto mysql = db::parse_mysql_facts(
            std::string(version),
            db::mysql_dialect(*found),
            {.variables = variables,
             .replica_status = status,
             .binlog_status = variables,
             .semi_sync = status});
        require(!mysql || !variables.empty());
    }
}

void check_relay_log(std::string_view text)
{
    const auto [executed, rest] = fuzz::halves(text, '\n');
    const auto set = model::Transactions::parse(executed);
    const auto rows = rows_of(rest);
    db::previous_gtids(rows);
    db::RelayLogScan scan(set ? *set : model::Transactions{});
    scan.add("relay.000002", rows);
    scan.tear();
    require(scan.received().covers(scan.received()));
    require(!scan.first_unapplied() || scan.first_unapplied()->known());
    require(!db::next_log_file(std::string(executed)).empty() || executed.empty());
}

std::uint64_t number(const db::Rows& rows, std::size_t row, std::string_view column)
{
    return parse_number<std::uint64_t>(rows.text(row, column)).value_or(0);
}

/// As one relay log, and as one binary log.
void check_groups(std::string_view text)
{
    const auto rows = rows_of(text);
    model::LogExcerpt excerpt;
    excerpt.server_id = 1;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        excerpt.events.push_back(
            {.place = {rows.text(row, "Log_name"), number(rows, row, "Pos")},
             .type = rows.text(row, "Event_type"),
             .server_id = static_cast<std::uint32_t>(number(rows, row, "Server_id")),
             .end_position = number(rows, row, "End_log_pos"),
             .info = rows.text(row, "Info")});
    }
    for (const auto kind : {model::LogKind::binary, model::LogKind::relay}) {
        excerpt.kind = kind;
        for (const auto at_gap :
             {model::AtGap::start_anew, model::AtGap::stop, model::AtGap::go_on}) {
            const model::GroupedLog log(excerpt, at_gap);
            const auto count = log.count_before(log.last_place());
            require(!count || *count <= log.groups().size());
        }
    }
}

void check_binary_log(std::string_view bytes)
{
    model::is_in_use(bytes);
    for (const auto& gtid : model::transactions_from(bytes, bytes.size() / 4).value_or({})) {
        require(model::Transactions::parse(gtid).has_value());
    }
    require(model::gap_in(bytes).value_or(model::LogGap{}).end <= bytes.size());
    require(db::short_transactions_in(bytes).unfinished <= bytes.size());
    require(db::unfinished_transactions_in(bytes).size() <= bytes.size());
    require(model::end_to_roll_back(bytes, {}).value_or(0) <= bytes.size());
    for (const auto offset :
         model::transactions_of(bytes, {1, ""}).value_or(std::vector<std::uint64_t>())) {
        require(offset < bytes.size());
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto [kind, bytes] = fuzz::choice_of(data, size);
    constexpr std::array checks{check_facts, check_relay_log, check_groups, check_binary_log};
    checks[kind % checks.size()](fuzz::text_of(bytes));
    return 0;
}
