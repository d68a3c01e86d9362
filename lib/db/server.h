// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A database server as the agent sees it: what it can be asked and told. Which SQL says so on which
// version is the business of the implementations.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/model/server/durability.h"
#include "lib/model/server/preflight.h"
#include "lib/model/server/server_activity.h"
#include "lib/model/server/server_facts.h"

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::db {

/// From where, and as whom, a replica fetches.
struct Source {
    std::string address;
    unsigned port = 3306;
    Account account;
    /// Go on after everything this server executed; otherwise after what its applier executed.
    bool after_own_writes = true;
    /// Without GTID: the place in the source's binary log to go on from.
    std::optional<model::LogPlace> place = std::nullopt;
    /// Applies what is received at once; else with the delay that is set.
    bool at_once = false;
    /// Of a closed source: what it wrote by itself, which is left out. Its log may not go back so
    /// far any more. Only on MariaDB.
    model::Transactions left_out = {};
    /// How far the source knows what this server wrote by itself while it was closed, when it knows
    /// some of it only: it refuses a replica that goes on behind the rest. Only on MariaDB.
    model::Transactions known_own = {};
    /// Without files the link has TLS where both servers have it, and nobody is verified.
    model::TlsFiles tls = {};
    /// Only the receiver is stopped, and the relay log stays (model::MoveReceiver).
    bool is_for_receiver = false;
};

/// Where the binary log is, and whether every commit in it outlasts a crash of the host.
struct BinaryLog {
    std::string base;    ///< path of its files without their numbers (@@log_bin_basename)
    bool synced = false; ///< sync_binlog and innodb_flush_log_at_trx_commit are 1
    /// The same of what the server receives: sync_relay_log is 1.
    bool relay_synced = false;
    /// Crash recovery can take back the transactions at its end. MySQL from 8.0.17 on notes with
    /// the data which ones it had committed, so that nothing of these gets lost unseen.
    bool can_roll_back = false;
    std::string relay_base = {}; ///< the same path of what the server receives; may be empty
};

/// Whether a replica tells its source what it has received.
enum class Receipt { acknowledged, silent };

/// Every statement on replication is about the server's default link: a site's named channels and
/// connections are left alone.
class Server {
public:
    Server() = default;
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;
    Server(Server&&) = delete;
    Server& operator=(Server&&) = delete;
    virtual ~Server() = default;

    /// Role, positions, replication and semi-sync, in few statements: a monitor asks it.
    virtual Result<model::ServerFacts> read_facts() = 0;

    /// Completes the facts with what is in the relay log of a link that stands still, which the
    /// server itself knows no more after a restart. Of other links, does nothing. Takes its time
    /// when there is much to apply: not for a monitor. Errors: timeout.
    virtual Result<> read_relay_log(model::ServerFacts& facts, Deadline deadline) = 0;

    /// Settings, privileges and filters that a preflight judges.
    virtual Result<model::ServerSettings> read_settings() = 0;

    /// Only the variables and filters of these: quick enough for a monitor.
    virtual Result<model::ServerSettings> read_variables() = 0;

    /// The hosts, without ports, of the connections that read the binary log.
    virtual Result<std::vector<std::string>> read_log_readers() = 0;

    virtual Result<BinaryLog> read_binary_log() = 0;

    /// Asks where the binary log ends, for the sake of an answer: none comes while a write to the
    /// log waits (log_end_statement()). Errors: timeout.
    virtual Result<> ask_for_log_end() = 0;

    virtual Result<> open_for_writes() = 0;

    /// Refuses further writes of ordinary accounts; commits under way end first. Waits at most
    /// lock_wait for statements and locks in the way, then fails with Errc::timeout: nothing
    /// changed.
    virtual Result<> close_for_writes(std::chrono::seconds lock_wait) = 0;

    /// Sees to it that what a closed server writes by itself is in nobody's way
    /// (lib/model/gtid/closed_domain.h). close_for_writes() does it as well.
    virtual Result<> log_as_closed() = 0;

    /// Before the server opens, with stopped replication: what it writes from then on gets numbers
    /// behind a gap (lib/model/gtid/number_gap.h). Does nothing on MySQL.
    virtual Result<> leave_out_numbers() = 0;

    /// Right after a start: what crash recovery has taken back of this server's own does not count
    /// as executed, whatever came back over a ring before. Does nothing on MySQL.
    virtual Result<> forget_taken_back(const std::vector<std::string>& gtids) = 0;

    /// On the writer: lets transactions of another server, which changed no data, count as executed
    /// here and on all replicas. Errors: unsupported on MariaDB, which has no empty transactions.
    virtual Result<> accept_as_empty(const model::Transactions& transactions) = 0;

    /// Those of all clients, administrators included, but replicas and ourselves.
    virtual Result<std::vector<model::ClientSession>> read_client_sessions() = 0;

    /// One that has gone meanwhile is no error.
    virtual Result<> end_sessions(const std::vector<model::ClientSession>& sessions) = 0;

    /// Ends all of read_client_sessions(); returns how many.
    virtual Result<int> end_client_sessions() = 0;

    virtual Result<model::ShortTransactions> read_short_transactions() = 0;

    /// Each commit takes up to that much longer, until this connection calls release_commits() or
    /// the server ends. Errors: unsupported on MySQL 5.6.
    virtual Result<> hold_commits(std::chrono::milliseconds time) = 0;

    /// Sessions that begin from now on cannot write. Only while commits are held.
    virtual Result<> refuse_new_writers() = 0;

    /// Gives the server the site's settings back.
    virtual Result<> release_commits() = 0;

    virtual Result<model::ApplierWork> read_applier_work() = 0;

    /// Lets so many more clients be connected at once (max_connections), or fewer; those who are in
    /// stay.
    virtual Result<> change_connection_limit(int by) = 0;

    virtual Result<model::ApplierHoldUp> read_applier_hold_up() = 0;

    virtual Result<model::StalledWrites> read_stalled_writes() = 0;

    /// Only the counters of ServerFacts::semi_sync, in one statement.
    virtual Result<model::SemiSync> read_semi_sync_status() = 0;

    /// Clients' work that holds up close_for_writes(), or that it would end.
    virtual Result<std::vector<model::Blocker>> read_blockers() = 0;

    /// From now on a commit waits until a replica has it: with Durability::lossless for ever, else
    /// for the time-out. Errors: unsupported when the server has no semi-synchronous replication.
    virtual Result<>
    require_acknowledgement(model::Durability durability, std::chrono::milliseconds timeout) = 0;

    /// Commits do not wait any more; those that wait now go on. Closed servers only: it would
    /// acknowledge what no replica has.
    virtual Result<> stop_acknowledgement() = 0;

    /// The same on an open writer whose term says that it is alone.
    virtual Result<> commit_alone() = 0;

    virtual Result<std::vector<model::ScheduledEvent>> read_scheduled_events() = 0;

    /// Enables or disables one event on this server only, not through the binary log, and keeps all
    /// else of it.
    virtual Result<> set_scheduled_event(const model::ScheduledEvent& event, bool enabled) = 0;

    /// Starts or stops the event scheduler.
    virtual Result<> run_scheduled_events(bool run) = 0;

    /// At most `limit` events of a log from a place on. Errors: refused for a place that is no
    /// event's beginning; conflict when there is no such file.
    virtual Result<std::vector<model::LogEvent>>
    read_log_events(model::LogKind kind, const model::LogPlace& from, std::size_t limit) = 0;

    virtual Result<> start_applier() = 0;
    /// Starts the applier at a place of the relay log of a link that stands still. The link is by
    /// position then; set_source() or forget_source() ends that.
    virtual Result<> apply_relay_log(const model::LogPlace& from) = 0;

    /// Starts both threads; with Receipt::acknowledged the receiver acknowledges what it gets where
    /// the server can (semi-sync).
    virtual Result<> start_replication(Receipt receipt) = 0;
    virtual Result<> stop_replication() = 0;

    /// The applier goes on with what has been received.
    virtual Result<> stop_receiver() = 0;

    /// Forgets the source. Replication must be stopped.
    virtual Result<> forget_source() = 0;

    /// Points stopped replication at a source, with TLS where the server has it.
    /// Relay log that is not applied yet is dropped by the server: apply it before, or know that
    /// the new source has it.
    virtual Result<> set_source(const Source& source) = 0;

    /// Gives stopped replication another account to log in to its source with; it goes on where it
    /// stands. Relay log that is not applied yet is fetched again.
    virtual Result<> change_source_account(const Account& account) = 0;

    /// Waits until the applier has executed everything up to the position. False at the deadline,
    /// or when the applier stopped.
    virtual Result<bool>
    wait_until_applied(const model::Transactions& transactions, Deadline deadline) = 0;

    /// The same without GTID, for a place in the source's binary log.
    virtual Result<bool>
    wait_until_place_applied(const model::LogPlace& place, Deadline deadline) = 0;
};

/// Logs in and picks the implementation by the version the server names.
/// Errors: those of Connection::open; unsupported for a server this release has no dialect for.
Result<std::unique_ptr<Server>>
connect_server(const Endpoint& endpoint, const Account& account, Deadline deadline);

} // namespace mmm::db
