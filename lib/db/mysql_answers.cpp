// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mysql_answers.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/link_options.h"
#include "lib/model/server/server_text.h"

#include <algorithm>
#include <utility>

namespace mmm::db {

namespace {

/// The columns of a replica's status, whose names begin with the words of the version.
class StatusRow {
public:
    StatusRow(const Rows& rows, std::size_t row, const MysqlDialect& dialect)
        : rows_(rows)
        , row_(row)
        , source_(dialect.source_column)
        , replica_(dialect.replica_column)
    {
    }

    /// "@" stands for Source or Master, "#" for Replica or Slave.
    [[nodiscard]] const std::string& text(std::string_view column) const
    {
        const auto mark = std::min(column.find('@'), column.find('#'));
        if (mark == std::string_view::npos) {
            return rows_.text(row_, column);
        }
        const auto& word = column[mark] == '@' ? source_ : replica_;
        return rows_.text(row_, cat(column.substr(0, mark), word, column.substr(mark + 1)));
    }

    template<typename Number>
    [[nodiscard]] Number number(std::string_view column) const
    {
        return parse_number<Number>(text(column)).value_or(0);
    }

    [[nodiscard]] model::LogPlace place(std::string_view file, std::string_view position) const
    {
        return {text(file), number<std::uint64_t>(position)};
    }

private:
    const Rows& rows_;
    std::size_t row_;
    std::string_view source_;
    std::string_view replica_;
};

/// What the receiver says it does while the relay log cannot be written (since 8.0.2; seen on 9.7).
constexpr std::string_view disk_is_full = "Waiting for disk space";

model::Receiver parse_receiver(const std::string& text, std::string_view doing)
{
    if (text == "Yes") {
        return doing == disk_is_full ? model::Receiver::waiting_for_room : model::Receiver::running;
    }
    return text == "No" ? model::Receiver::stopped : model::Receiver::connecting;
}

Result<model::Transactions> parse_set(const std::string& text, std::string_view column)
{
    auto set = model::MysqlGtidSet::parse(text);
    if (!set) {
        return std::move(set).error().during(column);
    }
    return model::Transactions(std::move(*set));
}

/// Returns, as a GTID set, the transactions of the server `uuid` in the value of gtid_owned. That
/// value is "UUID[:TAG]:NUMBER#THREAD:NUMBER#THREAD", with nothing between one UUID's last thread
/// and the next UUID.
std::string owned_of_server(std::string_view owned, const std::string& uuid)
{
    std::vector<std::string> sets;
    auto found = uuid.empty() ? std::string_view::npos : owned.find(uuid);
    for (; found != std::string_view::npos; found = owned.find(uuid, found + uuid.size())) {
        auto& set = sets.emplace_back(uuid);
        auto at = found + uuid.size();
        while (at < owned.size() && owned[at] == ':') {
            const auto end = std::min(owned.find_first_of(":#", at + 1), owned.size());
            set += owned.substr(at, end - at);
            at = owned.find_first_not_of("#0123456789", end);
        }
    }
    return join(sets, ",");
}

Result<model::ReplicationLink> parse_link(const StatusRow& row)
{
    model::ReplicationLink link;
    link.source_host = row.text("@_Host");
    link.source_port = row.number<unsigned>("@_Port");
    link.source = {row.number<std::uint32_t>("@_Server_Id"), row.text("@_UUID")};
    link.receiver = parse_receiver(row.text("#_IO_Running"), row.text("#_IO_State"));
    link.applier_running = row.text("#_SQL_Running") == "Yes";
    link.receiver_errno = row.number<int>("Last_IO_Errno");
    link.receiver_error = row.text("Last_IO_Error");
    link.applier_errno = row.number<int>("Last_SQL_Errno");
    link.applier_error =
        model::error_without_values(link.applier_errno, row.text("Last_SQL_Error"));
    link.delay_seconds = row.number<std::int64_t>("SQL_Delay");
    link.lag_seconds = parse_number<std::int64_t>(row.text("Seconds_Behind_@"));
    link.uses_gtid = row.text("Auto_Position") == "1";
    link.received_place = row.place("@_Log_File", "Read_@_Log_Pos");
    link.executed_place = row.place("Relay_@_Log_File", "Exec_@_Log_Pos");
    link.applier_place = row.place("Relay_Log_File", "Relay_Log_Pos");
    auto received = parse_set(row.text("Retrieved_Gtid_Set"), "Retrieved_Gtid_Set");
    RETURN_IF_ERROR(received);
    link.received = std::move(*received);
    return link;
}

/// What the sources of named channels have written, and the servers behind them as far as a
/// channel has brought their transactions since the server started.
model::Transactions
fed_by_channels(const Rows& status, const MysqlDialect& dialect, const model::ServerFacts& facts)
{
    model::Transactions fed;
    for (std::size_t row = 0; row < status.size(); ++row) {
        const StatusRow channel(status, row, dialect);
        if (channel.text("Channel_Name").empty()) {
            continue;
        }
        auto servers =
            model::MysqlGtidSet::parse(channel.text("Retrieved_Gtid_Set")).value_or({}).servers();
        servers.push_back(channel.text("@_UUID"));
        for (const auto& uuid : servers) {
            if (uuid != facts.identity.uuid && (!facts.link || uuid != facts.link->source.uuid)) {
                fed = fed.merged_with(facts.executed.written_by({0, uuid}));
            }
        }
    }
    return fed;
}

/// The rest of a variable's name; empty when the variable is not one of this plugin.
std::string_view setting_of(std::string_view plugin, std::string_view name)
{
    return !plugin.empty() && name.starts_with(plugin) ? name.substr(plugin.size()) : "";
}

bool is_on(std::string_view value)
{
    return parse_boolean(value).value_or(false);
}

} // namespace

model::SemiSync parse_mysql_semi_sync(const Rows& variables)
{
    const auto names = semi_sync_names(variables);
    model::SemiSync semi_sync;
    semi_sync.available = !names.source.empty() && !names.replica.empty();
    semi_sync.only_after_commit = !names.source.empty(); // unless a wait point can be chosen
    for (std::size_t row = 0; row < variables.size(); ++row) {
        const std::string_view name = variables.text(row, "Variable_name");
        const std::string_view value = variables.text(row, "Value");
        const auto of_source = setting_of(names.source, name);
        if (of_source == "_enabled") {
            semi_sync.source_enabled = is_on(value);
        } else if (of_source == "_wait_point") {
            semi_sync.after_sync = value == "AFTER_SYNC";
            semi_sync.only_after_commit = value.empty();
        } else if (of_source == "_wait_no_replica" || of_source == "_wait_no_slave") {
            semi_sync.waits_alone = is_on(value);
        } else if (of_source == "_timeout") {
            semi_sync.timeout_ms = parse_number<std::uint64_t>(value).value_or(0);
        } else if (setting_of(names.replica, name) == "_enabled") {
            semi_sync.replica_enabled = is_on(value);
        }
    }
    return semi_sync;
}

std::optional<std::size_t> default_channel(const Rows& replica_status)
{
    for (std::size_t row = 0; row < replica_status.size(); ++row) {
        if (replica_status.text(row, "Channel_Name").empty()) {
            return row;
        }
    }
    return std::nullopt;
}

std::string variable_value(const Rows& variables, std::string_view name)
{
    for (std::size_t row = 0; row < variables.size(); ++row) {
        if (variables.text(row, "Variable_name") == name) {
            return variables.text(row, "Value");
        }
    }
    return "";
}

void add_filters(
    const Rows& replica_status, std::map<std::string, std::string, std::less<>>& settings)
{
    for (const std::string_view filter :
         {"Replicate_Do_DB",
          "Replicate_Ignore_DB",
          "Replicate_Do_Table",
          "Replicate_Ignore_Table",
          "Replicate_Wild_Do_Table",
          "Replicate_Wild_Ignore_Table"}) {
        for (std::size_t row = 0; row < replica_status.size(); ++row) {
            auto value = replica_status.text(row, filter);
            if (!value.empty() && replica_status.text(row, "Channel_Name").empty()) {
                settings[to_lower(filter)] = std::move(value);
            }
        }
    }
}

SemiSyncNames semi_sync_names(const Rows& variables)
{
    constexpr std::string_view setting = "_enabled";
    SemiSyncNames names;
    for (std::size_t row = 0; row < variables.size(); ++row) {
        std::string_view name = variables.text(row, "Variable_name");
        if (!name.ends_with(setting)) {
            continue;
        }
        name.remove_suffix(setting.size());
        if (name.ends_with("_source") || name.ends_with("_master")) {
            names.source = name;
        } else {
            names.replica = name;
        }
    }
    return names;
}

std::string SemiSyncNames::wait_without_replica() const
{
    return source.empty()
               ? ""
               : cat(source, source.ends_with("source") ? "_wait_no_replica" : "_wait_no_slave");
}

void parse_mysql_semi_sync_status(const Rows& status, model::SemiSync& semi_sync)
{
    for (std::size_t row = 0; row < status.size(); ++row) {
        const std::string_view name = status.text(row, "Variable_name");
        const std::string_view value = status.text(row, "Value");
        if (name.ends_with("source_status") || name.ends_with("master_status")) {
            semi_sync.source_active = value == "ON";
        } else if (name.ends_with("_clients")) {
            semi_sync.replicas = parse_number<unsigned>(value).value_or(0);
        } else if (name.ends_with("_wait_sessions")) {
            semi_sync.waiting = parse_number<unsigned>(value).value_or(0);
        } else if (name.ends_with("_yes_tx")) {
            semi_sync.acknowledged = parse_number<std::uint64_t>(value).value_or(0);
        }
    }
}

Result<model::ServerFacts> parse_mysql_facts(
    const std::string& version, const MysqlDialect& dialect, const MysqlAnswers& answers)
{
    const auto& variables = answers.variables;
    if (variables.empty()) {
        return Error{Errc::malformed_input, "the server did not report its settings"};
    }
    model::ServerFacts facts;
    facts.version = version;
    facts.family = model::ServerFamily::mysql;
    facts.identity = {
        parse_number<std::uint32_t>(variables.text(0, "server_id")).value_or(0),
        variables.text(0, "server_uuid")};
    facts.read_only = variables.text(0, "read_only") != "0";
    facts.skips_missing_rows = skips_missing_rows(variables);
    facts.offline_mode = variables.text(0, "offline_mode") == "1";
    // On the way from one mode to the other some transactions have no id: places tell then.
    facts.uses_gtid = variables.text(0, "gtid_mode") == "ON";
    facts.semi_sync = parse_mysql_semi_sync(answers.semi_sync);
    facts.semi_sync.has_other_receivers =
        !receiving_channels(answers.replica_status, dialect).empty();
    if (!answers.binlog_status.empty()) {
        facts.binlog_place = {
            answers.binlog_status.text(0, "File"),
            parse_number<std::uint64_t>(answers.binlog_status.text(0, "Position")).value_or(0)};
    }
    if (const auto row = default_channel(answers.replica_status)) {
        const StatusRow status(answers.replica_status, *row, dialect);
        auto link = parse_link(status);
        RETURN_IF_ERROR(link);
        link->filter = parse_filter(answers.replica_status, *row, variables);
        link->tls = parse_tls(answers.replica_status, *row, dialect.source_column);
        if (!link->source_host.empty()) { // else it was reset
            facts.link = std::move(*link);
        }
    }
    if (!facts.uses_gtid) {
        if (facts.link) {
            facts.link->received = {};
        }
        return facts;
    }
    auto executed = parse_set(variables.text(0, "gtid_executed"), "gtid_executed");
    RETURN_IF_ERROR(executed);
    facts.executed = std::move(*executed);
    auto committing = parse_set(
        owned_of_server(variables.text(0, "gtid_owned"), facts.identity.uuid), "gtid_owned");
    RETURN_IF_ERROR(committing);
    facts.committing = std::move(*committing);
    auto purged = parse_set(variables.text(0, "gtid_purged"), "gtid_purged");
    RETURN_IF_ERROR(purged);
    facts.purged = std::move(*purged);
    facts.fed_in = fed_by_channels(answers.replica_status, dialect, facts);
    return facts;
}

std::vector<std::string> receiving_channels(const Rows& replica_status, const MysqlDialect& dialect)
{
    std::vector<std::string> names;
    for (std::size_t row = 0; row < replica_status.size(); ++row) {
        const StatusRow channel(replica_status, row, dialect);
        if (!channel.text("Channel_Name").empty() && channel.text("#_IO_Running") != "No") {
            names.push_back(channel.text("Channel_Name"));
        }
    }
    return names;
}

} // namespace mmm::db
