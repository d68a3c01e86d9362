// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The transactions that a server has: a GTID set of either MySQL or MariaDB. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/mariadb_gtid.h"
#include "lib/model/gtid/mysql_gtid.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace mmm::model {

/// Identifies a server in its own transactions: MariaDB marks them with the server_id, MySQL with
/// the server_uuid.
struct ServerIdentity {
    std::uint32_t server_id = 0;
    std::string uuid; ///< empty on MariaDB

    bool operator==(const ServerIdentity&) const = default;
};

/// The transactions of a MariaDB server: its position in each domain, and which server wrote what.
struct MariadbHistory {
    MariadbPosition position;
    MariadbState state;

    bool operator==(const MariadbHistory&) const = default;
};

/// The transactions that a server has executed, holds, or must reach. A MySQL set and a MariaDB set
/// have nothing in common. Without GTID the set is empty.
class Transactions {
public:
    Transactions() = default;
    explicit Transactions(MariadbHistory history);
    explicit Transactions(MysqlGtidSet set);

    /// Everything up to a position of a MariaDB server.
    static Transactions up_to(const MariadbPosition& position);

    /// Parses the output of to_text(), for MySQL or MariaDB. Errors: malformed_input.
    static Result<Transactions> parse(std::string_view text);

    /// Returns the transaction that a Gtid event begins, from the Info column of SHOW BINLOG EVENTS
    /// ("BEGIN GTID 0-1-7", "SET @@SESSION.GTID_NEXT= 'UUID:7'"). Empty if `info` has no GTID.
    static std::optional<Transactions> begun_by(std::string_view info);

    /// MariaDB's position or MySQL's set, as the servers' functions take it.
    [[nodiscard]] std::string to_text() const;

    [[nodiscard]] bool empty() const;

    /// True if a server with these transactions has reached `other`.
    [[nodiscard]] bool covers(const Transactions& other) const;

    /// Returns the union of both sets.
    [[nodiscard]] Transactions merged_with(const Transactions& other) const;

    /// Returns what a server with `other` must still wait for to reach this set. (A server waits
    /// only for its applier, which never applies the server's own writes.)
    [[nodiscard]] Transactions ahead_of(const Transactions& other) const;

    /// These transactions without `part`; on MariaDB, without the domains of `part`.
    [[nodiscard]] Transactions without(const Transactions& part) const;

    /// How many transactions `other` is ahead.
    [[nodiscard]] std::uint64_t missing_up_to(const Transactions& other) const;

    /// Returns, as text, the transactions in this set that `other` lacks; empty if there are none.
    /// Unlike covers(), this distinguishes transactions of different MariaDB servers with the same
    /// number.
    [[nodiscard]] std::string beyond(const Transactions& other) const;

    /// Returns the number of transactions that beyond() lists.
    [[nodiscard]] std::uint64_t count_beyond(const Transactions& other) const;

    /// Returns the transactions of `other` that this set lacks although it has higher sequence
    /// numbers; empty if there are none. A MariaDB replica continues after the last number of each
    /// domain, so it never gets them. MySQL's sets have no order, and a replica fetches whatever is
    /// missing.
    [[nodiscard]] std::string passed_by(const Transactions& other) const;

    [[nodiscard]] bool within(const Transactions& other) const { return beyond(other).empty(); }

    /// True if this set has transactions that `other` lacks, and `server` wrote all of them.
    [[nodiscard]] bool
    beyond_is_written_by(const ServerIdentity& server, const Transactions& other) const;

    /// Returns the local writes that `server` made while read-only, as far as they can be
    /// identified. On MariaDB they are those in its closed domain (closed_domain.h); on MySQL, all
    /// that it ever wrote.
    [[nodiscard]] Transactions written_by(const ServerIdentity& server) const;

    /// Returns the servers with such local writes that are in this set but not in `other`. For
    /// MySQL the server_id is not set.
    [[nodiscard]] std::vector<ServerIdentity> writers_beyond(const Transactions& other) const;

    /// Returns this set without the local writes of read-only MariaDB servers. Those writes cause
    /// no conflict, because each server has a separate domain for them.
    [[nodiscard]] Transactions of_writers() const;

    /// Returns this set with the local writes of read-only MariaDB servers limited to those in
    /// `other`.
    [[nodiscard]] Transactions without_closed_beyond(const Transactions& other) const;

    /// Returns this set plus the sequence numbers that a server with `later` skipped (number_gap.h)
    /// when it continued from this set.
    [[nodiscard]] Transactions with_gap_before(const Transactions& later) const;

    /// True if `server` wrote any transaction that is in this set but not in `other`. On MariaDB,
    /// its closed domain does not count.
    [[nodiscard]] bool
    beyond_has_writes_of(const ServerIdentity& server, const Transactions& other) const;

    /// MariaDB: the highest sequence number of a writer, rounded down to a billion (number_gap.h).
    /// 0 on MySQL.
    [[nodiscard]] std::uint64_t highest_billion() const;

    bool operator==(const Transactions&) const = default;

private:
    std::variant<std::monostate, MariadbHistory, MysqlGtidSet> value_;
};

} // namespace mmm::model
