// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What makes a simulated server a replica: the receiver, the relay log and the applier, as far as
// both families do the same.
#pragma once

#include "lib/db/rows.h"
#include "tests/simulation/binary_log.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace simulation {

class Database;

/// As a replica's status shows it; 0 when there is none.
struct ReplicationError {
    int number = 0;
    std::string text = {};
};

class Replica {
public:
    Replica(const Replica&) = delete;
    Replica& operator=(const Replica&) = delete;
    Replica(Replica&&) = delete;
    Replica& operator=(Replica&&) = delete;
    virtual ~Replica() = default;

    enum class Receiver { stopped, connecting, running };

    // What statements tell it

    /// Another source, by GTID: relay log is dropped.
    void point_at(const std::string& address);
    /// The same for a receiver that stands while the applier runs: relay log stays.
    void move_receiver(const std::string& address);
    /// A place of the relay log, which stays: by position, for the applier alone.
    void apply_from(const std::string& file, std::uint64_t position);
    void forget_source();
    void start_receiver();
    void start_applier();
    void stop_receiver();
    void stop_applier();

    /// START SLAVE while the applier still ends: the server does it afterwards, also when the
    /// client has not waited for that.
    void start_when_stopped() { starts_again_ = true; }

    /// START SLAVE by somebody who does not look what comes of it.
    void start_by_hand();

    [[nodiscard]] bool is_stopping() const { return !applier_runs_ && applying_; }

    /// A transaction is being applied; STOP SLAVE waits for its end.
    [[nodiscard]] bool is_applying() const { return applying_; }

    [[nodiscard]] bool is_configured() const { return !address_.empty(); }

    // What happens to it

    /// Its own server ends or has lost its power: the threads are gone, the relay log stays, but
    /// for what was not on the disk.
    void server_ended();
    void lose_unsynced();
    /// The data has lost that transaction, and the applier's place goes back with it.
    void lose_applied(const Gtid& gtid);
    /// All of the relay log is on the disk.
    void written_back();

    virtual void server_begins() {}

    /// The source has logged something, or can be reached again.
    void source_has_more(const Database& source);
    /// The same in the middle of its log.
    void source_log_grew(const Database& source, std::size_t at, std::size_t count);
    void source_ended(const Database& source);

    // What is seen of it

    /// It is connected to the source, and says what it has received.
    [[nodiscard]] bool acknowledges_to(const Database& source) const;

    /// To which it is connected.
    [[nodiscard]] const Database* source() const { return source_; }

    [[nodiscard]] Receiver receiver() const { return receiver_; }

    /// What it is busy with takes longer than an action may.
    [[nodiscard]] bool applies_for_long() const
    {
        return applying_ && relay_[applied_].takes > 10 * second;
    }

    /// Also while it ends, as it does behind the transaction that it is busy with.
    [[nodiscard]] bool applier_runs() const { return applier_runs_ || applying_; }

    [[nodiscard]] const std::vector<Transaction>& relay_log() const { return relay_; }

    /// So much of the relay log is applied.
    [[nodiscard]] std::size_t applied_count() const { return applied_; }

    /// The answer to SHOW SLAVE STATUS or SHOW REPLICA STATUS.
    [[nodiscard]] virtual mmm::db::Rows status() const = 0;

protected:
    Replica() = default;

    // What each family does in its own way

    [[nodiscard]] virtual Database& database() const = 0;

    virtual void before_start() {}

    virtual void dropped_relay_log() = 0;
    /// Where a place is in the relay log as a whole.
    [[nodiscard]] virtual std::size_t
    index_of(const std::string& file, std::uint64_t position) const = 0;

    /// The receiver tells the source what it has; the source may refuse it for that.
    virtual ReplicationError ask(const Database& source) = 0;
    /// The next transaction in the source's log; one that is asked for is kept.
    virtual ReplicationError receive(const Database& source, const Transaction& transaction) = 0;

    /// May pass over some of the relay log.
    virtual void before_applying() {}

    [[nodiscard]] virtual ReplicationError
    why_not_to_apply(const Transaction& /*transaction*/) const
    {
        return {};
    }

    virtual void applied(const Transaction& /*transaction*/) {}

    /// Into the relay log.
    void keep(const Transaction& transaction);
    void drop_relay_log();

    /// So much of the source's log has been received, or passed over.
    [[nodiscard]] std::size_t sent_count() const { return sent_; }

    [[nodiscard]] const std::string& address() const { return address_; }

    /// The last one that it has been connected to.
    [[nodiscard]] std::uint32_t source_id() const { return source_id_; }

    [[nodiscard]] bool is_by_gtid() const { return by_gtid_; }

    void pass_over(std::size_t count) { applied_ += count; }

    /// "Yes", "No" or "Connecting"
    [[nodiscard]] std::string receiver_state() const;

    [[nodiscard]] const ReplicationError& receiver_error() const { return receiver_error_; }

    [[nodiscard]] const ReplicationError& applier_error() const { return applier_error_; }

private:
    void connect_soon(Time delay);
    void connect();
    void refuse(ReplicationError why);
    void fetch_soon();
    void fetch();
    void acknowledge();
    void apply_next();
    void apply(const Transaction& transaction);

    std::string address_;
    Database* source_ = nullptr; ///< once it was connected
    std::uint64_t source_life_ = 0;
    std::uint32_t source_id_ = 0;
    bool by_gtid_ = true;
    bool acknowledges_ = false;

    Receiver receiver_ = Receiver::stopped;
    ReplicationError receiver_error_;
    std::uint64_t receiver_runs_ = 0; ///< counts starts and stops: what was arranged before is void
    bool fetches_ = false;
    std::size_t sent_ = 0; ///< of the source's log

    std::vector<Transaction> relay_;
    std::size_t applied_ = 0;
    std::vector<Time> relay_times_; ///< when each came

    bool applier_runs_ = false;
    ReplicationError applier_error_;
    bool starts_again_ = false;
    std::uint64_t server_runs_ = 0;
    bool applying_ = false;
};

/// "relay.000007"
std::string relay_file_name(unsigned number);

} // namespace simulation
