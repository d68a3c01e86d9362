// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a server reports about itself at one moment. Plain values; unknown is std::optional.
#pragma once

#include "lib/model/gtid/transactions.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::model {

enum class ServerFamily { mariadb, mysql };

/// State of the thread that fetches events from the source (Slave_IO_Running). A server with a full
/// disk reports "running" while it waits for space; that is a separate state here. The SNMP MIB
/// numbers the states in this order.
enum class Receiver { stopped, connecting, running, waiting_for_room };

/// The file and position at which an event begins in a binary or relay log. Within one server's log
/// they are ordered by file number and position. Those of different servers cannot be compared.
struct LogPlace {
    std::string file;
    std::uint64_t position = 0;

    [[nodiscard]] bool known() const { return !file.empty(); }

    /// "binlog.000003:1234"
    [[nodiscard]] std::string to_text() const;

    /// Parses the output of to_text(). Errors: malformed_input.
    static Result<LogPlace> parse(std::string_view text);

    bool operator==(const LogPlace&) const = default;
    /// "binlog.1000000" comes after "binlog.999999".
    std::strong_ordering operator<=>(const LogPlace& other) const;
};

/// The files with which a client of a server proves who it is, and checks who the server is.
struct TlsFiles {
    std::string ca = {};
    std::string ca_path = {};
    std::string certificate = {};
    std::string key = {};
    bool verifies = false; ///< the server's certificate must name the server's address

    [[nodiscard]] bool empty() const
    {
        return ca.empty() && ca_path.empty() && certificate.empty() && key.empty();
    }

    bool operator==(const TlsFiles&) const = default;
};

/// A configured replication connection, whether its threads run or not.
struct ReplicationLink {
    std::string source_host;
    unsigned source_port = 0;
    /// The source's identity, if this replica has ever learned it by connecting.
    ServerIdentity source;
    Receiver receiver = Receiver::stopped;
    bool applier_running = false;
    int receiver_errno = 0;
    std::string receiver_error;
    int applier_errno = 0;
    std::string applier_error;
    /// The configured replication delay (SQL_Delay); 0 if there is none.
    std::int64_t delay_seconds = 0;
    /// The replication filter that leaves changes out ("replicate_ignore_table=app.audit"); empty
    /// if all application data is replicated.
    std::string filter;
    TlsFiles tls;
    /// True if MariaDB has emptied the relay log, as it does when both threads start, and has not
    /// reached the source since.
    bool relay_log_emptied = false;
    /// Seconds_Behind_Master; the server does not know it while a thread is stopped.
    std::optional<std::int64_t> lag_seconds;
    bool uses_gtid = false;
    /// MariaDB: true after START SLAVE UNTIL master_gtid_pos. The source then leaves transactions
    /// out (following/ring_limit.h).
    bool has_limit = false;
    /// The transactions written to the relay log (Gtid_IO_Pos, Retrieved_Gtid_Set). After a restart
    /// the server may have forgotten them; Server::read_relay_log() finds them again.
    Transactions received;
    /// In the source's binary log: how far it has been received (Master_Log_File,
    /// Read_Master_Log_Pos), and how far executed (Relay_Master_Log_File, Exec_Master_Log_Pos).
    LogPlace received_place;
    LogPlace executed_place;
    /// How far the applier has read (Relay_Log_File, Relay_Log_Pos).
    LogPlace applier_place;
    /// True if the relay log itself was read, so that `received` is its actual content.
    bool relay_log_read = false;
    /// True if the server could not open its relay log at startup, and neither shows nor applies
    /// it. This happens after a power loss, when the file with the applier's position is older than
    /// the relay log.
    bool relay_log_lost = false;
    /// The position of the first unapplied transaction, if the relay log was read.
    std::optional<LogPlace> first_unapplied;

    /// True if both threads are stopped. With GTID, MariaDB discards the relay log as soon as
    /// either thread is started again.
    [[nodiscard]] bool stands_still() const
    {
        return receiver == Receiver::stopped && !applier_running;
    }

    [[nodiscard]] bool running() const { return receiver == Receiver::running && applier_running; }
};

/// Longer than any writer lives: "for ever" where a server wants a number of milliseconds.
constexpr std::uint64_t acknowledgement_forever_ms = 4294967295;

/// Semi-synchronous replication: a commit waits until a replica has the transaction in its relay
/// log.
struct SemiSync {
    bool available = false;         ///< the server has it (built in, or the plugins are loaded)
    bool source_enabled = false;    ///< commits are configured to wait
    bool source_active = false;     ///< commits actually wait at present
    bool after_sync = false;        ///< other clients see a transaction only when a replica has it
    bool only_after_commit = false; ///< the version has no other wait point (MySQL 5.6)
    bool waits_alone = false;       ///< a commit waits also while no replica is connected
    bool replica_enabled = false;   ///< this server acknowledges what it receives
    std::uint64_t timeout_ms = 0;   ///< after this time a commit stops waiting
    unsigned replicas = 0;          ///< connected semi-sync replicas
    unsigned waiting = 0;           ///< waiting commits; of a group, MySQL counts one
    std::uint64_t acknowledged = 0; ///< commits so far that a replica has acknowledged
    /// MySQL: true if a named channel is receiving. The plugin keeps one state for all channels, so
    /// the channels break each other unless none of them acknowledges.
    bool has_other_receivers = false;
    /// True on MariaDB, which without `waits_alone` can hang (MDEV-36934) or crash (MDEV-36359)
    /// when its last replica leaves.
    bool must_wait_alone = false;

    /// True if a waiting commit goes on by itself after a while.
    [[nodiscard]] constexpr bool gives_up() const
    {
        return timeout_ms > 0 && timeout_ms < acknowledgement_forever_ms;
    }

    bool operator==(const SemiSync&) const = default;
};

struct ServerFacts {
    std::string version;
    ServerFamily family = ServerFamily::mariadb;
    ServerIdentity identity;
    bool read_only = true;
    bool offline_mode = false; ///< MySQL admits administrators, but no applications
    /// True from a start until the MEMORY tables are refilled: the agent has set
    /// slave_exec_mode=IDEMPOTENT, so that changes of the lost rows do not stop the applier.
    bool skips_missing_rows = false;
    /// False on MySQL with gtid_mode=OFF, which has only binlog files and positions.
    bool uses_gtid = true;
    /// All executed transactions, whether local or replicated.
    Transactions executed;
    /// MySQL: the server's own transactions whose commit is under way. The binary log and replicas
    /// may have them, but MySQL counts them as executed only when a replica has acknowledged them.
    Transactions committing;
    /// The part of `executed` that the binary log does not have (gtid_purged of MySQL).
    Transactions purged;
    /// The part of `executed` that came by replication channels other than the agent's.
    Transactions fed_in;
    /// The end of the server's own binary log.
    LogPlace binlog_place;
    std::optional<ReplicationLink> link;
    SemiSync semi_sync;

    /// Returns all transactions that a replica may have fetched from this server.
    [[nodiscard]] Transactions logged() const { return executed.merged_with(committing); }

    /// Returns all transactions that are executed, or received and still to be applied.
    [[nodiscard]] Transactions held() const
    {
        return link ? executed.merged_with(link->received) : executed;
    }

    /// Returns the transactions that are received but not yet applied.
    [[nodiscard]] Transactions unapplied() const
    {
        return link ? link->received.ahead_of(executed) : Transactions{};
    }
};

} // namespace mmm::model
