// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the transactions in a relay log, from MySQL's or MariaDB's SHOW RELAYLOG EVENTS. Pure.
#pragma once

#include "lib/db/rows.h"
#include "lib/model/server/server_facts.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::db {

/// Takes the relay log's events in order, one batch at a time. Repeated events are skipped, because
/// the next batch can only be requested starting at the last event of the previous one.
class RelayLogScan {
public:
    explicit RelayLogScan(model::Transactions executed)
        : executed_(std::move(executed))
    {
    }

    /// Returns the offset from which to request the next batch.
    std::uint64_t add(const std::string& file, const Rows& events);

    /// Records a tear: the file ends in the middle of an event. The open transaction is dropped.
    void tear();

    /// Where the applier must stop to apply all complete transactions before the first tear.
    [[nodiscard]] const std::optional<model::LogPlace>& tear_place() const { return tear_; }

    /// The complete transactions. An incomplete one would keep the applier waiting for ever.
    [[nodiscard]] const model::Transactions& received() const { return received_; }

    /// Where the first transaction that was not executed begins.
    [[nodiscard]] const std::optional<model::LogPlace>& first_unapplied() const
    {
        return first_unapplied_;
    }

    /// True if the last transaction so far has begun but not ended.
    [[nodiscard]] bool is_within_transaction() const { return open_.has_value(); }

    /// True if MariaDB's sequence numbers have a gap between the executed transactions and
    /// first_unapplied().
    [[nodiscard]] bool begins_behind_gap() const { return begins_behind_gap_; }

private:
    static bool is_part_of_payload(std::string_view type);
    static bool begins_transaction(std::string_view type);
    void begin_transaction(const model::LogPlace& place, std::string_view info);
    void end_transaction();

    /// A transaction that has begun. A single statement outside a transaction has no end event.
    struct Open {
        model::LogPlace place;
        model::Transactions transaction;
        bool single_statement = false;
        /// True if it counts as complete when the next one begins. False for MySQL, whose
        /// transactions always have an end. One without an end was cut off when the connection to
        /// the source broke, and is sent again.
        bool ends_with_the_next = false;
    };

    void add_event(const model::LogPlace& place, std::string_view type, std::string_view info);
    void add_query(std::string_view statement);

    model::Transactions executed_;
    model::Transactions received_;
    std::optional<model::LogPlace> first_unapplied_;
    std::optional<model::LogPlace> tear_;
    std::optional<Open> open_;
    model::LogPlace last_;
    bool in_payload_ = false;
    bool begins_behind_gap_ = false;
};

/// What a long relay log was found to hold. That stays true while replication stands still at the
/// same place.
class LongRelayLog {
public:
    static constexpr std::chrono::seconds least_reading_time{1};

    /// `asked` are the server's own facts, and `read` the same with the relay log's contents.
    void keep(const model::ServerFacts& asked, const model::ServerFacts& read);

    /// Adds the kept contents to `facts`. False if these are not the facts that were kept.
    bool restore(model::ServerFacts& facts) const;

private:
    model::ServerFacts asked_;
    std::optional<model::ReplicationLink> read_;
};

/// The file that comes after "relay.000007": "relay.000008".
std::string next_log_file(const std::string& file);

} // namespace mmm::db
