// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/mariadb_server.h"

#include "lib/base/cat.h"
#include "lib/db/common_server.h"
#include "lib/db/error_codes.h"
#include "lib/db/hold_ups.h"
#include "lib/db/link_options.h"
#include "lib/db/log_events.h"
#include "lib/db/mariadb_answers.h"
#include "lib/db/mariadb_domain.h"
#include "lib/db/mariadb_position.h"
#include "lib/db/mariadb_source.h"
#include "lib/db/named_connections.h"
#include "lib/db/preflight_queries.h"
#include "lib/db/relay_log_reader.h"
#include "lib/db/scheduled_events.h"
#include "lib/db/sessions.h"
#include "lib/db/unlogged_queries.h"
#include "lib/model/server/variable_table.h"
#include "lib/model/writer/writer_plans.h"

#include <algorithm>
#include <utility>

namespace mmm::db {

namespace {

/// Some 49 days, the longest that every version takes.
constexpr auto never_ms = static_cast<std::int64_t>(model::acknowledgement_forever_ms);
constexpr std::chrono::milliseconds gtid_wait_slice{500};

class MariadbServer final : public CommonServer {
public:
    explicit MariadbServer(Connection connection)
        : CommonServer(std::move(connection))
    {
    }

    Result<model::ServerFacts> read_facts() override;
    Result<> scan_stopped_relay_log(model::ServerFacts& facts, Deadline deadline) override;
    Result<model::ServerSettings> read_settings() override;
    Result<model::ServerSettings> read_variables() override;

    Result<> set_offline(bool /*is_offline*/) override { return {}; }

    Result<> open_for_writes() override;
    Result<> close_for_writes(std::chrono::seconds lock_wait) override;

    Result<> log_as_closed() override { return db::log_as_closed(connection()); }

    Result<model::MariadbPosition> leave_out_numbers(std::uint64_t least_end) override
    {
        return db::leave_out_numbers(connection(), least_end);
    }

    Result<> forget_taken_back(const std::vector<std::string>& gtids) override
    {
        return db::forget_taken_back(connection(), gtids);
    }

    Result<> count_logged_as_applied() override
    {
        return db::count_logged_as_applied(connection());
    }

    Result<> accept_as_empty(const model::Transactions& transactions) override
    {
        return Error{
            Errc::unsupported,
            cat("could not accept ",
                transactions.to_text(),
                ": only MySQL can mark GTIDs as executed with empty transactions; rebuild the host "
                "with mmm_clone")};
    }

    Result<> require_acknowledgement(
        model::Durability durability, std::chrono::milliseconds timeout) override;
    Result<> stop_acknowledgement() override;

    Result<> commit_alone() override { return stop_acknowledgement(); }

    Result<model::SemiSync> read_semi_sync_status() override
    {
        model::SemiSync semi_sync;
        RETURN_IF_ERROR(add_semi_sync_status(semi_sync));
        return semi_sync;
    }

    Result<> set_scheduled_event(const model::ScheduledEvent& event, bool enabled) override
    {
        return db::set_scheduled_event(connection(), event, enabled);
    }

    Result<> change_source_account(const Account& account) override
    {
        return execute_with_password(
            connection(),
            cat("CHANGE MASTER TO MASTER_USER=",
                connection().quoted(account.user),
                ", MASTER_PASSWORD=",
                connection().quoted(account.password),
                renewed_tls_options(*this, connection(), "MASTER_", account)));
    }

    Result<> start_applier() override;
    Result<> apply_relay_log(const model::LogPlace& from) override;

    Result<> start_replication(Receipt receipt) override { return start_threads(receipt, ""); }

    Result<> start_limited_replication(const std::string& limit) override
    {
        return start_threads(
            Receipt::silent, cat(" UNTIL master_gtid_pos=", connection().quoted(limit)));
    }

    Result<> stop_replication() override;
    Result<> stop_receiver() override;
    Result<> forget_source() override;
    Result<> set_source(const Source& source) override;
    Result<bool>
    wait_until_applied(const model::Transactions& transactions, Deadline deadline) override;
    Result<bool> wait_until_place_applied(const model::LogPlace& place, Deadline deadline) override;

private:
    Result<> start_threads(Receipt receipt, const std::string& until);
    Result<bool>
    wait_for_slice(const model::Transactions& transactions, std::chrono::milliseconds slice);
    Result<bool> is_applying();
    Result<> add_semi_sync_status(model::SemiSync& semi_sync);
};

Result<model::ServerFacts> MariadbServer::read_facts()
{
    auto rows = connection().query(
        "SELECT @@global.server_id AS server_id, @@global.read_only AS read_only,"
        " @@global.gtid_binlog_pos AS gtid_binlog_pos, @@global.gtid_slave_pos AS gtid_slave_pos,"
        " @@global.gtid_binlog_state AS gtid_binlog_state, @@global.gtid_domain_id AS domain,"
        " @@global.rpl_semi_sync_master_enabled AS semi_sync_source,"
        " @@global.rpl_semi_sync_master_wait_point AS semi_sync_wait_point,"
        " @@global.rpl_semi_sync_master_timeout AS semi_sync_timeout,"
        " @@global.rpl_semi_sync_master_wait_no_slave AS semi_sync_waits_alone,"
        " @@global.rpl_semi_sync_slave_enabled AS semi_sync_replica,"
        " @@global.slave_skip_errors AS slave_skip_errors, @@global.slave_exec_mode AS "
        "slave_exec_mode, @@global.init_slave AS init_slave,"
        " @@global.replicate_events_marked_for_skip AS replicate_events_marked_for_skip");
    if (!rows) {
        return std::move(rows).error().during("reading the server's role and GTID set");
    }
    auto status = connection().query("SHOW ALL SLAVES STATUS");
    if (!status) {
        return std::move(status).error().during("reading the replication status");
    }
    auto facts = parse_facts(connection().server_version(), *rows, *status);
    if (facts && facts->semi_sync.source_enabled) {
        RETURN_IF_ERROR(add_semi_sync_status(facts->semi_sync));
    }
    return facts;
}

Result<> MariadbServer::add_semi_sync_status(model::SemiSync& semi_sync)
{
    // With GLOBAL the server would add up the status of all sessions, for the same answer.
    auto status = connection().query("SHOW STATUS LIKE 'Rpl_semi_sync_master%'");
    if (!status) {
        return std::move(status).error().during("reading the state of semi-sync");
    }
    parse_semi_sync_status(*status, semi_sync);
    return {};
}

Result<> MariadbServer::scan_stopped_relay_log(model::ServerFacts& facts, Deadline deadline)
{
    auto& link = facts.link;
    if (!link || !link->stands_still() || link->applier_place.file.empty()) {
        return {};
    }
    auto oldest = oldest_relay_log(connection());
    RETURN_IF_ERROR(oldest);
    link->relay_log_lost = oldest->empty();
    if (link->relay_log_lost) {
        return {};
    }
    RelayLogScan scan(facts.executed);
    const bool is_applied_from = *oldest == link->applier_place.file;
    const model::LogPlace beginning{*oldest, first_event_position};
    auto read = scan_relay_log(
        connection(), scan, is_applied_from ? link->applier_place : beginning, deadline);
    // Crash recovery may have taken back what stands before the applier's place.
    if (read && is_applied_from && scan.begins_behind_gap()) {
        scan = RelayLogScan(facts.executed);
        read = scan_relay_log(connection(), scan, beginning, deadline);
    }
    RETURN_IF_ERROR(read);
    link->received = link->received.merged_with(scan.received());
    // A power cut has taken unsynced commits, and the relay log does not have them any more.
    // Applied from there, it would leave a hole that replication never fills.
    link->first_unapplied = scan.begins_behind_gap() ? std::nullopt : scan.first_unapplied();
    link->relay_log_read = true;
    return {};
}

Result<model::ServerSettings> MariadbServer::read_variables()
{
    auto variables = connection().query(
        cat("SELECT LOWER(VARIABLE_NAME) AS name, VARIABLE_VALUE AS value"
            " FROM information_schema.GLOBAL_VARIABLES WHERE VARIABLE_NAME IN ('",
            join(model::judged_variables(), "','"),
            "')"));
    if (!variables) {
        return std::move(variables).error().during("reading the server's settings");
    }
    model::ServerSettings settings;
    for (std::size_t row = 0; row < variables->size(); ++row) {
        settings.variables[variables->text(row, "name")] = variables->text(row, "value");
    }
    // SHOW MASTER STATUS waits as long as commits do, or a client that pages through the log. The
    // filters change only with a restart.
    const auto facts = read_facts();
    const auto stalled = db::read_stalled_writes(connection());
    const bool is_log_free =
        facts && facts->semi_sync.waiting == 0 && stalled &&
        (stalled->longest.count() == 0 || stalled->wait_for_lock) &&
        std::ranges::none_of(stalled->others, &model::RunningStatement::waits_for_client);
    const auto read =
        is_log_free ? read_log_filters(connection(), "SHOW MASTER STATUS", settings) : Result<>();
    RETURN_IF_ERROR(read);
    return settings;
}

Result<model::ServerSettings> MariadbServer::read_settings()
{
    auto settings = read_variables();
    if (settings && !settings->variables.contains("binlog_do_db")) {
        RETURN_IF_ERROR(read_log_filters(connection(), "SHOW MASTER STATUS", *settings));
    }
    return with_accounts_and_tables(std::move(settings), connection(), "INNODB_SYS_TABLES");
}

Result<> MariadbServer::open_for_writes()
{
    auto done = open_as_writer(connection());
    return done ? std::move(done)
                : Result<>(std::move(done).error().during("making the server writable"));
}

Result<> MariadbServer::close_for_writes(std::chrono::seconds lock_wait)
{
    auto bounded = connection().execute(
        cat("SET SESSION lock_wait_timeout=", std::max<long>(lock_wait.count(), 1)));
    RETURN_IF_ERROR(bounded);
    auto done = connection().execute("SET GLOBAL read_only=ON");
    if (!done && connection().last_error_number() == lock_wait_timeout) {
        return Error{Errc::timeout, "clients' statements or table locks block setting read_only"};
    }
    // Closed is closed, whatever becomes of the domain: it is looked after again when the host
    // follows the writer.
    if (done) {
        static_cast<void>(log_as_closed());
    }
    return done;
}

Result<> MariadbServer::require_acknowledgement(
    model::Durability durability, std::chrono::milliseconds timeout)
{
    // The cluster may have taken a server as the writer that somebody has opened by hand.
    RETURN_IF_ERROR(log_as_writer(connection()));
    const bool lossless = durability == model::Durability::lossless;
    for (const auto& setting :
         {std::string("rpl_semi_sync_master_wait_point='AFTER_SYNC'"),
          cat("rpl_semi_sync_master_timeout=", lossless ? never_ms : timeout.count()),
          std::string("rpl_semi_sync_master_wait_no_slave=ON"), // SemiSync::must_wait_alone
          std::string("rpl_semi_sync_master_enabled=ON")}) {
        if (auto set = connection().execute(cat("SET GLOBAL ", setting)); !set) {
            return std::move(set).error().during("enabling semi-synchronous replication");
        }
    }
    return {};
}

Result<> MariadbServer::stop_acknowledgement()
{
    return connection().execute("SET GLOBAL rpl_semi_sync_master_enabled=OFF");
}

Result<> MariadbServer::start_applier()
{
    return connection().execute("START SLAVE SQL_THREAD");
}

Result<> MariadbServer::apply_relay_log(const model::LogPlace& from)
{
    // With MASTER_USE_GTID=slave_pos the server would drop the relay log and ask its source for
    // the same again, which may be dead. A place in the source's log must be named with it: after a
    // crash the server may know none, and a parallel applier that compares places then crashes it
    // (seen on 10.11.19). Nothing goes on from there: by position only the applier is started.
    auto placed = connection().execute(
        cat("CHANGE MASTER TO MASTER_USE_GTID=no, MASTER_DELAY=0, MASTER_LOG_FILE='unknown.000000',"
            " MASTER_LOG_POS=4, RELAY_LOG_FILE=",
            connection().quoted(from.file),
            ", RELAY_LOG_POS=",
            from.position));
    RETURN_IF_ERROR(placed);
    return connection().execute(cat("START SLAVE SQL_THREAD", until_tear(connection(), from)));
}

Result<> MariadbServer::start_threads(Receipt receipt, const std::string& until)
{
    // The server would start it whenever that is through, and drop its relay log then. By that time
    // the source may be lost, and nobody else may have what was received.
    const auto stopping = is_replication_being_stopped(connection());
    if (!stopping || *stopping) {
        RETURN_IF_ERROR(stopping);
        return Error{
            Errc::conflict,
            "replication is still being stopped, because its SQL thread is in the middle of a "
            "statement; the next monitor operation tries again"};
    }
    // Before the receiver starts: it tells its source then whether it acknowledges.
    if (auto acknowledging = set_receipts(connection(), receipt == Receipt::acknowledged);
        !acknowledging) {
        return std::move(acknowledging)
            .error()
            .during("setting semi-sync acknowledgements on the replica");
    }
    return connection().execute(cat("START SLAVE", until));
}

Result<> MariadbServer::stop_replication()
{
    return connection().execute("STOP SLAVE");
}

Result<> MariadbServer::stop_receiver()
{
    return connection().execute("STOP SLAVE IO_THREAD");
}

Result<> MariadbServer::forget_source()
{
    return connection().execute("RESET SLAVE ALL");
}

Result<> MariadbServer::set_source(const Source& source)
{
    if (auto set = set_position(connection(), source); !set) {
        return std::move(set).error().during("setting the GTID set at which replication resumes");
    }
    const auto& version = connection().server_version();
    const auto files = tls_files_for(source);
    const auto change =
        cat("CHANGE MASTER TO MASTER_HOST=",
            connection().quoted(source.address),
            ", MASTER_PORT=",
            source.port,
            ", MASTER_USER=",
            connection().quoted(source.account.user),
            ", MASTER_PASSWORD=",
            connection().quoted(source.account.password),
            ", MASTER_USE_GTID=slave_pos, MASTER_CONNECT_RETRY=1, MASTER_HEARTBEAT_PERIOD=1",
            files ? tls_file_options(connection(), "MASTER_", *files) : "",
            files && !files->empty() ? ", MASTER_SSL=1"
                                     : tls_options(version, version_of_source(version, source)),
            source.at_once ? ", MASTER_DELAY=0" : "");
    auto changed = execute_with_password(connection(), change);
    // A power cut may leave master.info or relay-log.info empty, and the server takes no source
    // before it has removed them. A new source drops the relay log anyway; the position stays.
    if (!changed && connection().last_error_number() == unreadable_source_files) {
        changed = forget_source();
        changed = changed ? execute_with_password(connection(), change) : std::move(changed);
    }
    return changed ? std::move(changed)
                   : Result<>(std::move(changed).error().during(
                         cat("pointing replication at ", source.address)));
}

Result<bool> MariadbServer::wait_for_slice(
    const model::Transactions& transactions, std::chrono::milliseconds slice)
{
    const auto thousandths = std::to_string(1000 + slice.count() % 1000).substr(1);
    auto rows = connection().query(
        cat("SELECT MASTER_GTID_WAIT(",
            connection().quoted(transactions.to_text()),
            ", ",
            slice.count() / 1000,
            ".",
            thousandths,
            ") AS waited"));
    if (!rows) {
        return std::move(rows).error().during(
            cat("waiting until ", transactions.to_text(), " is applied"));
    }
    return rows->text(0, "waited") == "0";
}

Result<bool> MariadbServer::is_applying()
{
    auto status = connection().query("SHOW SLAVE STATUS");
    if (!status) {
        return std::move(status).error().during("reading the replication status");
    }
    return !status->empty() && status->text(0, "Slave_SQL_Running") == "Yes";
}

Result<bool>
MariadbServer::wait_until_applied(const model::Transactions& transactions, Deadline deadline)
{
    for (;;) {
        // MASTER_GTID_WAIT does not notice when the applier stops, so it gets the time in slices.
        const auto slice = std::min(deadline.remaining(), gtid_wait_slice);
        auto applied = wait_for_slice(transactions, slice);
        if (!applied || *applied || deadline.passed()) {
            return applied;
        }
        auto applying = is_applying();
        if (!applying || !*applying) {
            return applying;
        }
    }
}

Result<bool> MariadbServer::wait_until_place_applied(const model::LogPlace& place, Deadline)
{
    return Error{
        Errc::unsupported,
        cat("could not wait for ",
            place.to_text(),
            ": on MariaDB the agent uses GTIDs, not binlog positions; this is a bug in mmm-ha, "
            "please report it")};
}

} // namespace

std::unique_ptr<Server> make_mariadb_server(Connection connection)
{
    return std::make_unique<MariadbServer>(std::move(connection));
}

} // namespace mmm::db
