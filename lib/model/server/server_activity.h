// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What goes on in a server besides replication: clients' work, scheduled events, events of its
// logs. Plain values.
#pragma once

#include "lib/model/server/server_facts.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// A client's work that delays a switchover, or would be lost in one.
struct Blocker {
    enum class Kind {
        statement,   ///< a write or DDL that runs now: read_only waits for it
        transaction, ///< open with changes: only a short one gets time to commit
        table_lock   ///< LOCK TABLES or a global read lock
    };
    Kind kind = Kind::statement;
    std::uint64_t session = 0;
    std::string user;
    std::chrono::seconds age{0};
    std::string text; ///< the statement as far as the server shows it, in one line
};

struct ClientSession {
    std::uint64_t id = 0;
    std::string user;
    /// The time since the session's last statement ended; empty while a statement runs.
    std::optional<std::chrono::seconds> idle;
    bool commits = false;
    /// True if the agent or a replica is logged in with the same user name.
    bool shares_user = false;
    /// True if the session comes from the server's own host, as with most backup tools.
    bool is_local = false;
    /// The address or name of the client's host, without the port.
    std::string host = {};
    std::uint16_t port = 0; ///< the client's; 0 on the Unix socket
    /// For how long its statement has run. The text says nothing of its effects: a SELECT may call
    /// a function that writes, and of a procedure the server shows only the current statement.
    std::optional<std::chrono::seconds> running = std::nullopt;
    /// False if the session is idle, or runs a SELECT or SHOW that is not committing.
    bool may_be_committing = false;
};

/// A transaction of InnoDB that has not begun to commit.
struct UnfinishedTransaction {
    std::uint64_t session = 0;
    std::chrono::seconds age{};
    bool has_changes = false;
    bool is_between_statements = false;
    /// True if its statement has InnoDB tables open, and the transaction has locked none.
    bool only_reads = false;

    bool operator==(const UnfinishedTransaction&) const = default;
};

/// Clients' transactions that have changed something, and have begun within the last two seconds.
struct ShortTransactions {
    /// How many of them have not begun to commit.
    unsigned unfinished = 0;
    /// True if one of them has several statements. Setting read_only waits for a single statement
    /// anyway.
    bool span_statements = false;

    bool operator==(const ShortTransactions&) const = default;
};

/// What may hold an applier up.
struct ApplierWork {
    /// The statement or state of the applier thread that has been busy longest; empty if all are
    /// idle.
    std::string doing;
    /// Some tables without a primary key, as "schema.table". A replica scans such a table for each
    /// changed row.
    std::vector<std::string> tables_without_key;

    bool operator==(const ApplierWork&) const = default;
};

/// Why a replica's applier makes no progress, or does not stop.
struct ApplierHoldUp {
    enum class Lock {
        none,
        table, ///< of tables or rows: LOCK TABLES, BACKUP LOCK, FOR EXPORT, an open transaction
        server ///< FLUSH TABLES WITH READ LOCK, BACKUP STAGE, LOCK INSTANCE FOR BACKUP
    };

    /// The client lock that the applier, or a statement of the agent, waits for.
    Lock lock = Lock::none;
    /// The applier threads whose work the server rolls back if they are killed. A change to a
    /// non-transactional table would stay half done.
    std::vector<std::uint64_t> interruptible = {};
    /// True if a replication change is blocked: STOP REPLICA by the applier, or the agent by the
    /// lock.
    bool delays_change = false;
    /// For how long the applier's oldest InnoDB transaction has been open.
    std::chrono::seconds busy_for{0};
    /// For how long the applier has waited for a row.
    std::chrono::seconds waits_for{0};
    /// The age of the oldest transaction that has no session, as a prepared XA transaction has
    /// none.
    std::optional<std::chrono::seconds> oldest_prepared = std::nullopt;
    /// True if a client's transaction, or that of a working applier thread, has had locks since
    /// before that wait.
    bool session_may_hold_row = false;
    /// True if InnoDB has not listed its transactions, so that only locks of tables are known.
    bool transactions_unknown = false;

    bool operator==(const ApplierHoldUp&) const = default;
};

/// A client's statement that is neither in its commit nor shown as waiting for a lock.
struct RunningStatement {
    std::uint64_t session = 0;
    std::string client = {}; ///< "app@10.0.0.5"
    std::chrono::seconds time{0};
    bool waits_for_client = false; ///< to take the result

    bool operator==(const RunningStatement&) const = default;
};

/// Client writes that are stalled, judging by the states of their sessions.
struct StalledWrites {
    unsigned sessions = 0;
    std::chrono::seconds longest{0};
    bool wait_for_lock = false; ///< for a server-wide lock, such as backups take
    bool wait_for_replica = false;
    bool has_large_commit = false; ///< of thousands of rows, or one that computes for long
    /// What else runs. The server does not show who holds its inner locks, so any of these may.
    std::vector<RunningStatement> others = {};
    /// The kernel's threads of the sessions that commit; empty if the server does not tell them.
    std::vector<std::string> threads = {};

    bool operator==(const StalledWrites&) const = default;
};

/// The counters Rpl_semi_sync_master_*. Of MySQL only `replicas` is read.
struct CommitCounters {
    /// wait_sessions. In 11.8 it stays too low after a FLUSH GLOBAL STATUS while a commit waited.
    std::int64_t waiting = 0;
    /// yes_tx. Older releases, such as all of 10.5, also count killed commits here.
    std::uint64_t acknowledged = 0;
    std::uint64_t unacknowledged = 0; ///< no_tx
    std::uint64_t replies = 0;        ///< get_ack: the acknowledgements that replicas have sent
    std::uint64_t replicas = 0;       ///< clients: the semi-sync replicas that are connected
};

/// True if clients' commits wait, and no replica is connected that could acknowledge them.
constexpr bool nobody_acknowledges(const SemiSync& semi_sync)
{
    return semi_sync.waiting > 0 && semi_sync.replicas == 0 && !semi_sync.gives_up();
}

/// Tables that a server keeps outside its transactions, besides those of MyISAM and Aria.
struct VolatileTables {
    /// "schema.table" of each MEMORY table. A start of the server empties them.
    std::vector<std::string> in_memory = {};
    /// MariaDB logs a sequence's next value before it has written that to its disk.
    bool has_sequences = false;
};

/// An event of the event scheduler.
struct ScheduledEvent {
    std::string schema;
    std::string name;
    std::string definer; ///< user@host
    /// True if this server's scheduler runs the event (ENABLED, not SLAVESIDE_DISABLED or
    /// DISABLED).
    bool enabled = false;

    /// "schema.name"
    [[nodiscard]] std::string full_name() const { return schema + "." + name; }

    bool operator==(const ScheduledEvent&) const = default;
};

/// One row of SHOW BINLOG EVENTS or SHOW RELAYLOG EVENTS.
struct LogEvent {
    LogPlace place;
    std::string type;
    std::uint32_t server_id = 0; ///< of the originating server
    /// The position of the next event. In a relay log it refers to the source's binlog.
    std::uint64_t end_position = 0;
    std::string info;

    bool operator==(const LogEvent&) const = default;
};

enum class LogKind { binary, relay };

} // namespace mmm::model
