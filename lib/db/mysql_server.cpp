// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mysql_server.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/common_server.h"
#include "lib/db/error_codes.h"
#include "lib/db/link_options.h"
#include "lib/db/log_events.h"
#include "lib/db/mysql_answers.h"
#include "lib/db/mysql_cut_transaction.h"
#include "lib/db/mysql_relay_log.h"
#include "lib/db/mysql_semi_sync.h"
#include "lib/db/mysql_source.h"
#include "lib/db/mysql_wait.h"
#include "lib/db/preflight_queries.h"
#include "lib/db/relay_log_reader.h"
#include "lib/db/scheduled_events.h"
#include "lib/db/sessions.h"
#include "lib/db/unlogged_queries.h"
#include "lib/model/server/server_text.h"
#include "lib/model/server/variable_table.h"

#include <algorithm>
#include <utility>

namespace mmm::db {

namespace {

class MysqlServer final : public CommonServer {
public:
    MysqlServer(Connection connection, const MysqlDialect& dialect)
        : CommonServer(std::move(connection))
        , dialect_(dialect)
    {
    }

    Result<model::ServerFacts> read_facts() override;
    Result<> scan_stopped_relay_log(model::ServerFacts& facts, Deadline deadline) override;
    Result<model::ServerSettings> read_settings() override;
    Result<model::ServerSettings> read_variables() override;

    Result<> set_offline(bool is_offline) override
    {
        return dialect_.has_super_read_only
                   ? connection().execute(
                         cat("SET GLOBAL offline_mode=", is_offline ? "ON" : "OFF"))
                   : Result<>();
    }

    Result<> open_for_writes() override;
    Result<> close_for_writes(std::chrono::seconds lock_wait) override;

    Result<> log_as_closed() override { return {}; } // its GTIDs are in nobody's way

    Result<model::MariadbPosition> leave_out_numbers(std::uint64_t /*least_end*/) override
    {
        return model::MariadbPosition();
    }

    Result<> forget_taken_back(const std::vector<std::string>& /*gtids*/) override { return {}; }

    Result<> count_logged_as_applied() override { return {}; }

    Result<> accept_as_empty(const model::Transactions& transactions) override;

    Result<> require_acknowledgement(
        model::Durability durability, std::chrono::milliseconds timeout) override
    {
        return db::require_acknowledgement(connection(), dialect_, durability, timeout);
    }

    Result<> stop_acknowledgement() override
    {
        return db::stop_acknowledgement(connection(), dialect_);
    }

    Result<> commit_alone() override { return switch_semi_sync_off(connection()); }

    Result<model::SemiSync> read_semi_sync_status() override
    {
        return read_mysql_semi_sync_status(connection());
    }

    Result<> set_scheduled_event(const model::ScheduledEvent& event, bool enabled) override;

    Result<> change_source_account(const Account& account) override
    {
        return execute_with_password(
            connection(),
            cat(dialect_.change_source,
                " ",
                dialect_.source_option,
                "USER=",
                connection().quoted(account.user),
                ", ",
                dialect_.source_option,
                "PASSWORD=",
                connection().quoted(account.password),
                renewed_tls_options(*this, connection(), dialect_.source_option, account),
                dialect_.own_channel));
    }

    Result<> start_applier() override { return tell("START", " SQL_THREAD"); }

    Result<> apply_relay_log(const model::LogPlace& from) override;

    Result<> start_replication(Receipt receipt) override;

    Result<> start_limited_replication(const std::string& /*limit*/) override
    {
        return Error{Errc::unsupported, "MySQL has no GTID domains"};
    }

    Result<> stop_replication() override
    {
        auto given_up = give_up_cut_transaction(connection(), dialect_);
        RETURN_IF_ERROR(given_up);
        return tell("STOP");
    }

    Result<> stop_receiver() override { return tell("STOP", " IO_THREAD"); }

    Result<> forget_source() override { return tell("RESET", " ALL"); }

    Result<> set_source(const Source& source) override
    {
        return point_at_source(connection(), dialect_, source);
    }

    Result<bool>
    wait_until_applied(const model::Transactions& transactions, Deadline deadline) override
    {
        return wait_for_gtids(connection(), dialect_, transactions.to_text(), deadline);
    }

    Result<bool> wait_until_place_applied(const model::LogPlace& place, Deadline deadline) override
    {
        return wait_for_place(connection(), dialect_, place, deadline);
    }

private:
    /// "START REPLICA SQL_THREAD"
    Result<> tell(std::string_view verb, std::string_view what = "")
    {
        return connection().execute(cat(verb, " ", dialect_.replica, what, dialect_.own_channel));
    }

    Result<bool> is_closed_to_administrators();

    MysqlDialect dialect_;
};

/// How many commits wait comes before what is executed: one that is acknowledged in between would
/// otherwise be neither, and who has it would seem to have what nobody wrote.
/// With parallel workers, the status only says that one of them has failed. That text stays if the
/// account may not read theirs.
void use_error_of_worker(Connection& connection, model::ReplicationLink& link)
{
    if (!link.applier_error.starts_with("Coordinator stopped")) {
        return;
    }
    const auto rows = connection.query(
        cat("SELECT LAST_ERROR_MESSAGE AS message"
            " FROM performance_schema.replication_applier_status_by_worker"
            " WHERE CHANNEL_NAME = '' AND LAST_ERROR_NUMBER = ",
            link.applier_errno));
    if (rows && rows->size() > 0) {
        link.applier_error =
            model::error_without_values(link.applier_errno, rows->text(0, "message"));
    }
}

Result<model::ServerFacts> MysqlServer::read_facts()
{
    auto semi_sync = read_semi_sync_variables(connection());
    RETURN_IF_ERROR(semi_sync);
    auto waiting = parse_mysql_semi_sync(*semi_sync).source_enabled
                       ? connection().query("SHOW GLOBAL STATUS LIKE 'Rpl\\_semi\\_sync\\_%'")
                       : Result<Rows>();
    if (!waiting) {
        return std::move(waiting).error().during("reading the state of semi-sync");
    }
    // gtid_owned stands before gtid_executed, so that a commit between the two reads is not missed.
    auto variables = connection().query(
        cat("SELECT @@global.server_id AS server_id, @@global.server_uuid AS server_uuid,"
            " @@global.read_only AS read_only, @@global.gtid_mode AS gtid_mode,"
            " @@global.gtid_owned AS gtid_owned,"
            " @@global.gtid_executed AS gtid_executed, @@global.gtid_purged AS gtid_purged",
            cat(", @@global.",
                dialect_.variable_prefix,
                "skip_errors AS slave_skip_errors, @@global.",
                dialect_.variable_prefix,
                "exec_mode AS slave_exec_mode, @@global.init_",
                dialect_.variable_prefix.substr(0, dialect_.variable_prefix.size() - 1),
                " AS init_slave"),
            // 5.7 has brought both.
            dialect_.has_super_read_only ? ", @@global.offline_mode AS offline_mode" : ""));
    if (!variables) {
        return std::move(variables).error().during("reading the server's role and position");
    }
    auto status = connection().query(std::string(dialect_.show_replica_status));
    if (!status) {
        return std::move(status).error().during("reading the replication status");
    }
    auto binlog = connection().query(std::string(dialect_.show_binlog_status));
    if (!binlog) {
        return std::move(binlog).error().during("reading the position in the binary log");
    }
    auto facts = parse_mysql_facts(
        connection().server_version(),
        dialect_,
        {std::move(*variables), std::move(*status), std::move(*binlog), std::move(*semi_sync)});
    if (facts) {
        parse_mysql_semi_sync_status(*waiting, facts->semi_sync);
    }
    if (facts && facts->link) {
        use_error_of_worker(connection(), *facts->link);
    }
    return facts;
}

Result<> MysqlServer::scan_stopped_relay_log(model::ServerFacts& facts, Deadline deadline)
{
    auto& link = facts.link;
    if (!facts.uses_gtid || !link || !link->stands_still() || !link->applier_place.known()) {
        return {};
    }
    const auto executed = model::MysqlGtidSet::parse(facts.executed.to_text());
    RETURN_IF_ERROR(executed);
    RelayLogScan scan(facts.executed);
    const auto opened =
        scan_mysql_relay_log(connection(), scan, link->applier_place, *executed, deadline);
    RETURN_IF_ERROR(opened);
    link->relay_log_lost = !*opened;
    if (link->relay_log_lost) {
        return {};
    }
    // Not what the server says: 5.6 counts a transaction whose end never came.
    link->received = scan.received();
    link->first_unapplied = scan.first_unapplied();
    link->relay_log_read = true;
    return {};
}

/// See SemiSync::has_other_receivers.
Result<> MysqlServer::start_replication(Receipt receipt)
{
    const auto status = connection().query(std::string(dialect_.show_replica_status));
    RETURN_IF_ERROR(status);
    const auto others = receiving_channels(*status, dialect_);
    const auto before = others.empty() ? Result(model::ServerFacts{}) : read_facts();
    auto done =
        acknowledge_received(connection(), receipt == Receipt::acknowledged && others.empty());
    if (done && before && before->semi_sync.replica_enabled) {
        for (const auto& name : others) { // they have agreed on semi-sync with their sources
            const auto receiver =
                cat(dialect_.replica, " IO_THREAD FOR CHANNEL ", connection().quoted(name));
            done = done ? connection().execute(cat("STOP ", receiver)) : std::move(done);
            done = done ? connection().execute(cat("START ", receiver)) : std::move(done);
        }
    }
    RETURN_IF_ERROR(done);
    return tell("START");
}

Result<model::ServerSettings> MysqlServer::read_variables()
{
    auto variables = connection().query(
        cat("SHOW GLOBAL VARIABLES WHERE Variable_name IN ('clone_buffer_size','",
            join(model::judged_variables(), "','"),
            "')"));
    auto status = connection().query(std::string(dialect_.show_replica_status));
    if (!variables || !status) {
        return (variables ? std::move(status).error() : std::move(variables).error())
            .during("reading the server's settings");
    }
    model::ServerSettings settings;
    for (std::size_t row = 0; row < variables->size(); ++row) {
        settings.variables[to_lower(variables->text(row, "Variable_name"))] =
            variables->text(row, "Value");
    }
    add_filters(*status, settings.variables);
    if (dialect_.has_filter_table) {
        auto filters = connection().query(
            "SELECT FILTER_NAME AS Variable_name, FILTER_RULE AS Value"
            " FROM performance_schema.replication_applier_global_filters");
        // An account of 5.7 has no such privilege after the upgrade.
        if (!filters && connection().last_error_number() == table_access_denied) {
            settings.unread.push_back(cat("the replication filters: ", filters.error().message));
        } else if (!filters) {
            return std::move(filters).error().during("reading the replication filters");
        }
        for (std::size_t row = 0; filters && row < filters->size(); ++row) {
            settings.variables[to_lower(filters->text(row, "Variable_name"))] =
                filters->text(row, "Value");
        }
    }
    if (dialect_.has_filter_table) { // SET PERSIST is as old
        const auto stored = connection().query(
            "SELECT VARIABLE_NAME AS name, VARIABLE_VALUE AS "
            "value FROM performance_schema.persisted_variables");
        if (!stored) {
            settings.unread.push_back(cat("what SET PERSIST has stored: ", stored.error().message));
        }
        for (std::size_t row = 0; stored && row < stored->size(); ++row) {
            settings.persisted[to_lower(stored->text(row, "name"))] = stored->text(row, "value");
        }
    }
    RETURN_IF_ERROR(read_log_filters(connection(), dialect_.show_binlog_status, settings));
    return settings;
}

Result<model::ServerSettings> MysqlServer::read_settings()
{
    // Renamed in the version that brought the table of filters.
    const auto* catalogue = dialect_.has_filter_table ? "INNODB_TABLES" : "INNODB_SYS_TABLES";
    return with_accounts_and_tables(read_variables(), connection(), catalogue);
}

Result<> MysqlServer::open_for_writes()
{
    if (dialect_.has_super_read_only) {
        const auto mode = connection().query("SELECT @@global.offline_mode AS offline_mode");
        const bool is_offline = mode && mode->text(0, "offline_mode") == "1";
        auto let_in = is_offline ? set_offline(false) : Result<>();
        if (!let_in) {
            return std::move(let_in).error().during("turning offline_mode off");
        }
    }
    // Clears super_read_only as well (manual, "read_only").
    auto done = connection().execute("SET GLOBAL read_only=OFF");
    return done ? std::move(done)
                : Result<>(std::move(done).error().during("making the server writable"));
}

Result<> MysqlServer::close_for_writes(std::chrono::seconds lock_wait)
{
    auto bounded = connection().execute(
        cat("SET SESSION lock_wait_timeout=", std::max<long>(lock_wait.count(), 1)));
    RETURN_IF_ERROR(bounded);
    // super_read_only sets read_only as well.
    auto done = connection().execute(
        cat("SET GLOBAL ", dialect_.has_super_read_only ? "super_read_only" : "read_only", "=ON"));
    if (!done && connection().last_error_number() == lock_wait_timeout) {
        return Error{Errc::timeout, "clients' statements or table locks block setting read_only"};
    }
    return done;
}

Result<> MysqlServer::accept_as_empty(const model::Transactions& transactions)
{
    const auto set = model::MysqlGtidSet::parse(transactions.to_text());
    RETURN_IF_ERROR(set);
    for (const auto& gtid : set->each()) {
        for (const auto& statement :
             {cat("SET SESSION gtid_next=", connection().quoted(gtid)),
              std::string("BEGIN"),
              std::string("COMMIT"),
              std::string("SET SESSION gtid_next='AUTOMATIC'")}) {
            if (auto done = connection().execute(statement); !done) {
                return std::move(done).error().during(cat("accepting ", gtid));
            }
        }
    }
    return {};
}

Result<bool> MysqlServer::is_closed_to_administrators()
{
    if (!dialect_.has_super_read_only) {
        return false;
    }
    auto rows = connection().query("SELECT @@global.super_read_only AS closed");
    if (!rows) {
        return std::move(rows).error().during("reading super_read_only");
    }
    return rows->text(0, "closed") == "1";
}

Result<> MysqlServer::set_scheduled_event(const model::ScheduledEvent& event, bool enabled)
{
    const auto closed = is_closed_to_administrators();
    RETURN_IF_ERROR(closed);
    if (!*closed) {
        return db::set_scheduled_event(connection(), event, enabled);
    }
    // super_read_only stops even us; read_only goes on keeping clients out.
    if (auto eased = connection().execute("SET GLOBAL super_read_only=OFF"); !eased) {
        return std::move(eased).error().during("changing a scheduled event on a read-only server");
    }
    auto done = db::set_scheduled_event(connection(), event, enabled);
    auto closed_again = connection().execute("SET GLOBAL super_read_only=ON");
    RETURN_IF_ERROR(done);
    return closed_again;
}

Result<> MysqlServer::apply_relay_log(const model::LogPlace& from)
{
    auto placed = connection().execute(
        cat(dialect_.change_source,
            " ",
            dialect_.source_option,
            "AUTO_POSITION=0, ",
            dialect_.source_option,
            "DELAY=0, RELAY_LOG_FILE=",
            connection().quoted(from.file),
            ", RELAY_LOG_POS=",
            from.position,
            dialect_.own_channel));
    // After a crash 5.6 and 5.7 let parallel workers fill the gaps between them before anything is
    // changed; the applier does so, and goes on, from the place it kept.
    const bool has_gaps = connection().last_error_number() == workers_left_gaps;
    if (!placed && !has_gaps) {
        return placed;
    }
    const auto until = has_gaps ? "" : until_tear(connection(), from);
    return tell("START", cat(" SQL_THREAD", until));
}

} // namespace

std::unique_ptr<Server> make_mysql_server(Connection connection, const MysqlDialect& dialect)
{
    return std::make_unique<MysqlServer>(std::move(connection), dialect);
}

} // namespace mmm::db
