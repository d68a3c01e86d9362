// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's interface to a database server: queries and commands. The implementations choose the
// SQL for each version.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/binlog/xa_recovery.h"
#include "lib/model/following/worker_watch.h"
#include "lib/model/host/client_troubles.h"
#include "lib/model/server/durability.h"
#include "lib/model/server/event_record.h"
#include "lib/model/server/preflight.h"
#include "lib/model/server/server_activity.h"
#include "lib/model/server/server_facts.h"
#include "lib/model/server/waiting_settings.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::db {

/// The server that a replica replicates from, and the account that it uses.
struct Source {
    std::string address;
    unsigned port = 3306;
    Account account;
    /// If true, resume after everything this server executed, including its own writes. If false,
    /// resume after what its applier executed.
    bool after_own_writes = true;
    /// Without GTIDs: the source's binlog file and position to resume from.
    std::optional<model::LogPlace> place = std::nullopt;
    /// If true, received transactions are applied at once. If false, the configured delay stays.
    bool at_once = false;
    /// MariaDB only: local writes of a read-only source, which the replica skips. The source's
    /// binary log may no longer go back that far.
    model::Transactions left_out = {};
    /// MariaDB only: replaces this server's replication position in the GTID domains named here,
    /// because the source refuses that position. model::ReplicateFrom::known_own has the two cases
    /// in which a source does so.
    model::Transactions known_own = {};
    /// Without files: TLS if both servers have it, verified as cluster_authority.h describes.
    model::TlsFiles tls = {};
    /// The replica is outside this cluster, so it does not have the cluster's CA file.
    bool is_for_outside_server = false;
    /// Only the receiver is stopped, and the relay log stays (model::MoveReceiver).
    bool is_for_receiver = false;
};

/// Where the binary log is, and whether every commit in it survives a crash of the host.
struct BinaryLog {
    std::string base;    ///< path of its files without their numbers (@@log_bin_basename)
    bool synced = false; ///< sync_binlog and innodb_flush_log_at_trx_commit are 1
    /// True if the relay log is as durable: sync_relay_log is 1.
    bool relay_synced = false;
    /// True if crash recovery can roll back the last transactions of the binary log: on MariaDB,
    /// and on MySQL from 8.0.17 on. That version records with the data which transactions it has
    /// committed, so none of them is lost unnoticed.
    bool can_roll_back = false;
    std::string relay_base = {}; ///< the same path for the relay log; may be empty
    /// True if a crash of the server alone loses commits: innodb_flush_log_at_trx_commit is 0.
    bool keeps_commits_in_memory = false;
};

/// Whether a replica sends semi-sync acknowledgements to its source.
enum class Receipt { acknowledged, silent };

/// All replication statements affect only the server's default link. A site's named channels and
/// connections are left alone.
class Server {
public:
    Server() = default;
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;
    Server(Server&&) = delete;
    Server& operator=(Server&&) = delete;
    virtual ~Server() = default;

    /// Reads role, GTID sets, replication and semi-sync state. Uses few statements, because the
    /// monitor action calls it.
    virtual Result<model::ServerFacts> read_facts() = 0;

    /// Adds to `facts` the relay log contents of a stopped link, which the server itself forgets at
    /// a restart. Does nothing if the link is not stopped. It is slow when there is much to apply,
    /// so it is not for the monitor action. A long one is read once for each connection. Errors:
    /// timeout.
    virtual Result<> read_relay_log(model::ServerFacts& facts, Deadline deadline) = 0;

    /// Reads the settings, privileges and filters that the preflight checks.
    virtual Result<model::ServerSettings> read_settings() = 0;

    /// Like read_settings(), but only variables and filters. Quick enough for the monitor action.
    virtual Result<model::ServerSettings> read_variables() = 0;

    /// The hosts, without ports, of the connections that read the binary log.
    virtual Result<std::vector<std::string>> read_log_readers() = 0;
    /// The clients' TCP ports of those connections.
    virtual Result<std::vector<std::uint16_t>> read_ports_of_log_readers() = 0;
    /// Ends those from these hosts; returns how many.
    virtual Result<int> end_log_readers(const std::vector<std::string>& hosts) = 0;
    /// The server_ids of those that have registered as replicas.
    virtual Result<std::vector<std::uint32_t>> read_replica_ids() = 0;
    /// True if a session that sent the binary log has ended, and is still waiting to leave.
    virtual Result<bool> has_unfinished_dump() = 0;

    virtual Result<BinaryLog> read_binary_log() = 0;

    /// Asks where the binary log ends, only to see whether the server answers. It does not while a
    /// write to the log is blocked (log_end_statement()). Errors: timeout.
    virtual Result<> ask_for_log_end() = 0;

    /// While offline, MySQL from 5.7 on admits only administrators. Does nothing on other servers.
    virtual Result<> set_offline(bool is_offline) = 0;

    virtual Result<> open_for_writes() = 0;

    /// Makes the server read-only for ordinary accounts; commits in progress finish first. Waits at
    /// most `lock_wait` for blocking statements and locks, then fails with Errc::timeout and
    /// changes nothing.
    virtual Result<> close_for_writes(std::chrono::seconds lock_wait) = 0;

    /// Keeps local writes of a read-only server from colliding with the writer's GTIDs
    /// (lib/model/gtid/closed_domain.h). close_for_writes() does this too.
    virtual Result<> log_as_closed() = 0;

    /// Leaves a gap in the GTID sequence numbers before the server's next write
    /// (lib/model/gtid/number_gap.h). Call it with replication stopped, before the server becomes
    /// writable. Returns the last number of the gap, which is at least `least_end`. Does nothing on
    /// MySQL.
    virtual Result<model::MariadbPosition> leave_out_numbers(std::uint64_t least_end) = 0;

    /// Call right after a server start. The server's own transactions that crash recovery rolled
    /// back no longer count as executed, even if they had come back over the replication ring. Does
    /// nothing on MySQL.
    virtual Result<> forget_taken_back(const std::vector<std::string>& gtids) = 0;

    /// On the writer: commits empty transactions for GTIDs of another server that changed no data.
    /// They then count as executed here and on all replicas.
    /// Errors: unsupported on MariaDB, which has no empty transactions.
    virtual Result<> accept_as_empty(const model::Transactions& transactions) = 0;

    /// Returns all client sessions, including administrators', but not replicas' or our own.
    virtual Result<std::vector<model::ClientSession>> read_client_sessions() = 0;

    /// It is no error if a session has already ended.
    virtual Result<> end_sessions(const std::vector<model::ClientSession>& sessions) = 0;

    /// Ends all of read_client_sessions(); returns how many.
    virtual Result<int> end_client_sessions() = 0;

    virtual Result<model::ShortTransactions> read_short_transactions() = 0;

    virtual Result<std::vector<model::UnfinishedTransaction>> read_unfinished_transactions() = 0;

    /// Delays each commit by up to `time`, until this connection calls release_commits() or the
    /// server stops. Errors: unsupported on MySQL 5.6.
    virtual Result<> hold_commits(std::chrono::milliseconds time) = 0;

    /// Sessions that begin from now on cannot write. Call it only while commits are held.
    virtual Result<> refuse_new_writers() = 0;

    /// Restores the site's settings after hold_commits() and refuse_new_writers().
    virtual Result<> release_commits() = 0;

    virtual Result<model::ApplierWork> read_applier_work() = 0;

    /// The variables that say how the server applies transactions in parallel.
    virtual Result<model::ServerOptions> read_applier_variables() = 0;

    virtual Result<model::Workers> read_workers() = 0;

    /// Stops the applier, gives it the decision's settings, and starts it again. MariaDB keeps
    /// its relay log only while the receiver runs.
    virtual Result<> restart_applier(const model::WorkerDecision& decision) = 0;

    /// The XA transactions that are prepared, each as an XA statement names it: "X'61',X'',1".
    virtual Result<std::vector<std::string>> read_prepared_xa() = 0;

    /// Executes the statement of the log that a crash has interrupted, without logging it again. A
    /// transaction that was prepared belongs to this connection until that ends.
    virtual Result<> repeat_xa(const model::XaRepetition& statement) = 0;

    virtual Result<model::VolatileTables> read_volatile_tables() = 0;

    /// True if any MEMORY table has a row.
    virtual Result<bool> has_memory_rows() = 0;

    /// Switches model::ServerFacts::skips_missing_rows. A site's own slave_exec_mode stays.
    virtual Result<> skip_missing_rows(bool is_on) = 0;

    /// On the writer: empties all MEMORY tables, and so those of the replicas. `when_locked` is
    /// called once no client can write them. With `keeps_filled`, tables that have rows stay.
    virtual Result<>
    truncate_memory_tables(bool keeps_filled, const std::function<Result<>()>& when_locked) = 0;

    /// Call right after a server start. MariaDB notes an XA statement, DDL or a MyISAM write as
    /// applied only after it has logged that, and after a crash in between it would apply it twice.
    /// Does nothing on MySQL.
    virtual Result<> count_logged_as_applied() = 0;

    /// True while mmm_control wants this host to list or load the pages of a buffer pool.
    virtual Result<bool> is_warming_ordered() = 0;

    /// Raises max_connections by `by`, or lowers it if `by` is negative. Connected clients stay.
    virtual Result<> change_connection_limit(int by) = 0;

    virtual Result<model::ApplierHoldUp> read_applier_hold_up() = 0;

    virtual Result<model::StalledWrites> read_stalled_writes() = 0;
    virtual Result<model::ClientLook> read_client_look() = 0;

    /// Only the counters of ServerFacts::semi_sync, in one statement.
    virtual Result<model::SemiSync> read_semi_sync_status() = 0;

    /// Returns the clients' work that would block close_for_writes(), or be ended by it.
    virtual Result<std::vector<model::Blocker>> read_blockers() = 0;

    /// From now on a commit waits until a replica has received it: for ever with
    /// Durability::lossless, else up to `timeout`.
    /// Errors: unsupported when the server has no semi-synchronous replication.
    virtual Result<>
    require_acknowledgement(model::Durability durability, std::chrono::milliseconds timeout) = 0;

    /// Commits no longer wait for a replica, and waiting commits complete. For read-only servers
    /// only: a writable one would confirm commits that no replica has.
    virtual Result<> stop_acknowledgement() = 0;

    /// Like stop_acknowledgement(), but on a writable writer. Its term record must already say that
    /// it runs without a replica ("alone").
    virtual Result<> commit_alone() = 0;

    virtual Result<std::vector<model::EventState>> read_scheduled_events() = 0;

    /// Enables or disables one event on this server only, bypassing the binary log. The rest of the
    /// event's definition is kept.
    virtual Result<> set_scheduled_event(const model::ScheduledEvent& event, bool enabled) = 0;

    /// Starts or stops the event scheduler.
    virtual Result<> run_scheduled_events(bool run) = 0;

    /// Returns at most `limit` events of a log, starting at `from`. Errors: refused if no event
    /// begins at that position; conflict when there is no such file.
    virtual Result<std::vector<model::LogEvent>>
    read_log_events(model::LogKind kind, const model::LogPlace& from, std::size_t limit) = 0;

    /// MariaDB: the named connections whose SQL threads run, and the start of such a thread.
    virtual Result<std::vector<std::string>> read_named_appliers() = 0;
    virtual Result<> start_named_applier(const std::string& name) = 0;

    virtual Result<> start_applier() = 0;
    /// Starts the applier of a stopped link at a relay log file and position. The link then uses
    /// file and position instead of GTIDs, until set_source() or forget_source().
    virtual Result<> apply_relay_log(const model::LogPlace& from) = 0;

    /// Starts both threads. With Receipt::acknowledged the receiver sends semi-sync
    /// acknowledgements, if the server supports them.
    virtual Result<> start_replication(Receipt receipt) = 0;
    /// Starts both threads for the GTID domains in `limit`, each up to its number there. The
    /// receiver sends no acknowledgements, as these would also cover what the source has left out.
    /// Errors: unsupported on MySQL.
    virtual Result<> start_limited_replication(const std::string& limit) = 0;
    virtual Result<> stop_replication() = 0;

    /// The applier goes on with what has been received.
    virtual Result<> stop_receiver() = 0;

    /// Forgets the source. Replication must be stopped.
    virtual Result<> forget_source() = 0;

    /// Points stopped replication at a source, with TLS if the server has it.
    /// The server drops any unapplied relay log. Apply it first, or make sure that the new source
    /// has those transactions.
    virtual Result<> set_source(const Source& source) = 0;

    /// Changes the account with which stopped replication logs in to its source. Replication
    /// resumes where it stopped. Unapplied relay log is fetched again.
    virtual Result<> change_source_account(const Account& account) = 0;

    /// Waits until the applier has executed all of `transactions`. Returns false at the deadline,
    /// or if the applier stopped.
    virtual Result<bool>
    wait_until_applied(const model::Transactions& transactions, Deadline deadline) = 0;

    /// The same without GTIDs, for a binlog file and position of the source.
    virtual Result<bool>
    wait_until_place_applied(const model::LogPlace& place, Deadline deadline) = 0;
};

/// Logs in and picks the implementation for the server's version.
/// Errors: those of Connection::open; unsupported for a server this release has no dialect for.
Result<std::unique_ptr<Server>>
connect_server(const Endpoint& endpoint, const Account& account, Deadline deadline);

/// The same, for a caller that has made the connection itself.
Result<std::unique_ptr<Server>> server_on(Result<Connection> connection, const Endpoint& endpoint);

} // namespace mmm::db
