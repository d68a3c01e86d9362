// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mariadb_answers.h"

#include "lib/base/text.h"
#include "lib/db/link_options.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/server/server_text.h"

#include <utility>

namespace mmm::db {

namespace {

/// Folds a failure to parse into the reading of one value.
template<typename Value>
Result<> read_into(Value& target, const Rows& rows, std::string_view column, std::size_t row = 0)
{
    auto parsed = Value::parse(rows.text(row, column));
    if (!parsed) {
        return std::move(parsed).error().during(column);
    }
    target = std::move(*parsed);
    return {};
}

model::Receiver parse_receiver(const std::string& text)
{
    if (text == "Yes") {
        return model::Receiver::running;
    }
    return text == "No" ? model::Receiver::stopped : model::Receiver::connecting;
}

int to_errno(const std::string& text)
{
    return parse_number<int>(text).value_or(0);
}

model::LogPlace
place_in(const Rows& rows, std::size_t row, std::string_view file, std::string_view position)
{
    return {
        rows.text(row, file), parse_number<std::uint64_t>(rows.text(row, position)).value_or(0)};
}

std::uint32_t server_id_of(const Rows& variables)
{
    return parse_number<std::uint32_t>(variables.text(0, "server_id")).value_or(0);
}

/// What the server says of its own transactions.
struct Positions {
    model::MariadbPosition logged;
    model::MariadbPosition noted; ///< by the applier
    model::MariadbState log;

    [[nodiscard]] model::MariadbPosition applied(std::uint32_t server) const
    {
        return model::executed_of_noted(noted, server, logged, log);
    }

    /// What a closed server wrote by itself and this one was told to go on behind
    /// (Source::left_out): a replica logs all that it applies. Where the data is a copy, this may
    /// be in it, and nobody has to tell that apart: the writer's own domain says how far a host is.
    [[nodiscard]] model::MariadbPosition left_out(std::uint32_t server) const
    {
        return noted.only([&](std::uint32_t domain, std::uint32_t writer) {
            return writer != server && model::is_closed_domain(domain, writer) &&
                   log.last_of(domain, writer) < noted.domains().at(domain).sequence;
        });
    }
};

/// The position without the domains in which it is no further than what was left out.
model::MariadbPosition
without(const model::MariadbPosition& position, const model::MariadbPosition& left_out)
{
    const auto& domains = left_out.domains();
    return position.only([&](std::uint32_t domain, std::uint32_t /*writer*/) {
        const auto found = domains.find(domain);
        return found == domains.end() ||
               found->second.sequence < position.domains().at(domain).sequence;
    });
}

/// MariaDB keeps these column names in every version.
Result<model::ReplicationLink>
parse_link(const Rows& rows, std::size_t row, const model::MariadbPosition& left_out)
{
    model::ReplicationLink link;
    link.source_host = rows.text(row, "Master_Host");
    link.source_port = parse_number<unsigned>(rows.text(row, "Master_Port")).value_or(0);
    link.receiver = parse_receiver(rows.text(row, "Slave_IO_Running"));
    link.source.server_id =
        parse_number<std::uint32_t>(rows.text(row, "Master_Server_Id")).value_or(0);
    link.applier_running = rows.text(row, "Slave_SQL_Running") == "Yes";
    link.receiver_errno = to_errno(rows.text(row, "Last_IO_Errno"));
    link.receiver_error = rows.text(row, "Last_IO_Error");
    link.applier_errno = to_errno(rows.text(row, "Last_SQL_Errno"));
    link.applier_error =
        model::error_without_values(link.applier_errno, rows.text(row, "Last_SQL_Error"));
    link.applier_place = place_in(rows, row, "Relay_Log_File", "Relay_Log_Pos");
    link.received_place = place_in(rows, row, "Master_Log_File", "Read_Master_Log_Pos");
    link.executed_place = place_in(rows, row, "Relay_Master_Log_File", "Exec_Master_Log_Pos");
    link.delay_seconds = parse_number<std::int64_t>(rows.text(row, "SQL_Delay")).value_or(0);
    link.lag_seconds = parse_number<std::int64_t>(rows.text(row, "Seconds_Behind_Master"));
    const auto using_gtid = rows.text(row, "Using_Gtid");
    link.uses_gtid = !using_gtid.empty() && using_gtid != "No";
    link.has_limit = rows.text(row, "Until_Condition") == "Gtid" && !link.stands_still();
    link.tls = parse_tls(rows, row, "Master");
    // A relay log that has not heard from its source is one file with a head of some 256 bytes.
    constexpr std::uint64_t two_heads = 500;
    const auto space = parse_number<std::uint64_t>(rows.text(row, "Relay_Log_Space"));
    link.relay_log_emptied =
        link.uses_gtid && link.receiver != model::Receiver::running &&
        (!link.received_place.known() ||
         (link.applier_place.file.ends_with(".000001") && space.value_or(two_heads) < two_heads));
    model::MariadbPosition received;
    RETURN_IF_ERROR(read_into(received, rows, "Gtid_IO_Pos", row));
    link.received = model::Transactions::up_to(without(received, left_out));
    return link;
}

/// A feed needs a GTID domain of its own. So on a server with named connections, a domain is fed in
/// unless this server or the source of its default link writes in that domain.
model::Transactions
fed_in(const model::MariadbHistory& all, std::uint32_t own_domain, const model::ServerFacts& facts)
{
    const auto writers = model::writers_domain(own_domain, facts.identity.server_id);
    const auto source = facts.link ? facts.link->source.server_id : 0;
    return model::Transactions::up_to(
        all.position.only([&](std::uint32_t domain, std::uint32_t server) {
            return domain != writers && !model::is_closed_domain(domain, server) &&
                   all.state.last_of(domain, source) == 0;
        }));
}

Result<Positions> parse_positions(const Rows& variables)
{
    Positions positions;
    for (auto read :
         {read_into(positions.logged, variables, "gtid_binlog_pos"),
          read_into(positions.noted, variables, "gtid_slave_pos"),
          read_into(positions.log, variables, "gtid_binlog_state")}) {
        RETURN_IF_ERROR(read);
    }
    return positions;
}

model::SemiSync parse_semi_sync(const Rows& variables)
{
    model::SemiSync semi_sync;
    semi_sync.available = true; // built in since 10.3
    semi_sync.must_wait_alone = true;
    semi_sync.source_enabled = variables.text(0, "semi_sync_source") == "1";
    semi_sync.replica_enabled = variables.text(0, "semi_sync_replica") == "1";
    semi_sync.after_sync = variables.text(0, "semi_sync_wait_point") == "AFTER_SYNC";
    semi_sync.waits_alone = variables.text(0, "semi_sync_waits_alone") == "1";
    semi_sync.timeout_ms =
        parse_number<std::uint64_t>(variables.text(0, "semi_sync_timeout")).value_or(0);
    return semi_sync;
}

} // namespace

bool is_read_only(const Rows& variables)
{
    // From 12.0 on the value is a word (OFF, ON, NO_LOCK, ...): whatever is not clearly off is on.
    const auto value = variables.text(0, "read_only");
    return value != "0" && value != "OFF";
}

Result<model::ServerFacts>
parse_facts(const std::string& version, const Rows& variables, const Rows& status)
{
    if (variables.empty()) {
        return Error{Errc::malformed_input, "the server did not report its settings"};
    }
    model::ServerFacts facts;
    facts.version = version;
    facts.family = model::ServerFamily::mariadb;
    facts.identity.server_id = server_id_of(variables);
    facts.semi_sync = parse_semi_sync(variables);
    facts.read_only = is_read_only(variables);
    facts.skips_missing_rows = skips_missing_rows(variables);
    const auto positions = parse_positions(variables);
    RETURN_IF_ERROR(positions);
    const auto server = facts.identity.server_id;
    const auto left_out = positions->left_out(server);
    const auto applied = without(positions->applied(server), left_out);
    const model::MariadbHistory all{
        positions->logged.merged_with(applied), positions->log.with(applied)};
    facts.executed = model::Transactions(all);
    bool has_named_connection = false;
    for (std::size_t row = 0; row < status.size(); ++row) {
        if (!status.text(row, "Connection_name").empty()) {
            has_named_connection = true;
            facts.semi_sync.has_other_receivers |= status.text(row, "Slave_IO_Running") != "No";
            continue;
        }
        auto link = parse_link(status, row, left_out);
        RETURN_IF_ERROR(link);
        link->filter = parse_filter(status, row, variables);
        facts.link = std::move(*link);
    }
    if (has_named_connection) {
        facts.fed_in = fed_in(
            all, parse_number<std::uint32_t>(variables.text(0, "domain")).value_or(0), facts);
    }
    return facts;
}

Result<std::optional<std::string>> corrected_position(const Rows& variables)
{
    auto positions = parse_positions(variables);
    RETURN_IF_ERROR(positions);
    const auto applied = positions->applied(server_id_of(variables));
    return applied == positions->noted
               ? std::optional<std::string>()
               : std::optional(positions->logged.merged_with(applied).to_text());
}

void parse_semi_sync_status(const Rows& status, model::SemiSync& semi_sync)
{
    for (std::size_t row = 0; row < status.size(); ++row) {
        const std::string_view name = status.text(row, "Variable_name");
        const std::string_view value = status.text(row, "Value");
        if (name == "Rpl_semi_sync_master_status") {
            semi_sync.source_active = value == "ON";
        } else if (name == "Rpl_semi_sync_master_clients") {
            semi_sync.replicas = parse_number<unsigned>(value).value_or(0);
        } else if (name == "Rpl_semi_sync_master_wait_sessions") {
            semi_sync.waiting = parse_number<unsigned>(value).value_or(0);
        } else if (name == "Rpl_semi_sync_master_yes_tx") {
            semi_sync.acknowledged = parse_number<std::uint64_t>(value).value_or(0);
        }
    }
}

} // namespace mmm::db
