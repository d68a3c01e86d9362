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

/// A client's work that holds up a planned move, or would be lost by it.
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
    /// Since the end of its last statement; nothing while a statement runs.
    std::optional<std::chrono::seconds> idle;
    bool commits = false;
    /// The agent or a replica is logged in with the same name.
    bool shares_user = false;
    /// It comes from the server's own host, as those of most backup tools do.
    bool is_local = false;
};

/// Clients' transactions that have changed something, and have begun within the last two seconds.
struct ShortTransactions {
    /// Those whose commit has not begun.
    unsigned unfinished = 0;
    /// One of them has several statements. A closing waits for a single statement anyway.
    bool span_statements = false;

    bool operator==(const ShortTransactions&) const = default;
};

/// What may hold an applier up.
struct ApplierWork {
    /// The statement or state of the applier that has been busy for longest; empty when all rest.
    std::string doing;
    /// Some of them, as "schema.table". A replica searches such a table for each changed row.
    std::vector<std::string> tables_without_key;

    bool operator==(const ApplierWork&) const = default;
};

/// Why a replica's applier does not get on, or does not stop.
struct ApplierHoldUp {
    enum class Lock {
        none,
        table, ///< of tables or rows: LOCK TABLES, BACKUP LOCK, FOR EXPORT, an open transaction
        server ///< FLUSH TABLES WITH READ LOCK, BACKUP STAGE, LOCK INSTANCE FOR BACKUP
    };

    /// A client's lock for which the applier waits, or a statement of the agent.
    Lock lock = Lock::none;
    /// The applier's threads whose work the server takes back when they are ended. A change of a
    /// table without transactions would stay half done.
    std::vector<std::uint64_t> interruptible = {};
    /// A change of replication waits: STOP REPLICA for the applier, or the agent for the lock.
    bool delays_change = false;
    /// For how long the applier's oldest InnoDB transaction has been open.
    std::chrono::seconds busy_for{0};

    bool operator==(const ApplierHoldUp&) const = default;
};

/// Clients' writes that stand still, by the states of their sessions.
struct StalledWrites {
    unsigned sessions = 0;
    std::chrono::seconds longest{0};
    bool wait_for_lock = false; ///< one of the whole server, as backups take it

    bool operator==(const StalledWrites&) const = default;
};

/// Clients' commits wait, and no replica is connected that could acknowledge them.
constexpr bool nobody_acknowledges(const SemiSync& semi_sync)
{
    return semi_sync.waiting > 0 && semi_sync.replicas == 0;
}

/// An event of the event scheduler.
struct ScheduledEvent {
    std::string schema;
    std::string name;
    std::string definer; ///< user@host
    /// This server's scheduler runs it (ENABLED, not SLAVESIDE_DISABLED or DISABLED).
    bool enabled = false;

    /// "schema.name"
    [[nodiscard]] std::string full_name() const { return schema + "." + name; }

    bool operator==(const ScheduledEvent&) const = default;
};

/// One row of SHOW BINLOG EVENTS or SHOW RELAYLOG EVENTS.
struct LogEvent {
    LogPlace place;
    std::string type;
    std::uint32_t server_id = 0; ///< of the server that wrote it first
    /// Where the next event begins: in this log for a binary log, in the source's one for a relay
    /// log.
    std::uint64_t end_position = 0;
    std::string info;

    bool operator==(const LogEvent&) const = default;
};

enum class LogKind { binary, relay };

} // namespace mmm::model
