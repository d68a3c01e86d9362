// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/mariadb_replica.h"

#include "lib/base/cat.h"
#include "tests/simulation/host.h"
#include "tests/simulation/mariadb_database.h"
#include "tests/simulation/statement_parts.h"

#include <algorithm>
#include <optional>

namespace simulation {

using mmm::cat;

namespace {

constexpr int refused_by_source = 1236;
constexpr int out_of_order = 1950;

ReplicationError refusal()
{
    return {
        refused_by_source,
        "Got fatal error 1236 from master when reading data from binary log: requested slave GTID "
        "state not found in binlog"};
}

/// Under gtid_strict_mode a source refuses a replica that has what is missing in its log, though it
/// has later ones of the same server.
std::optional<ReplicationError> refusal_of_hole(const BinaryLog& log, const Gtid& asked)
{
    const auto& all = log.transactions();
    if (log.last_of(asked.domain, asked.server) <= asked.sequence ||
        std::ranges::find(all, asked, &Transaction::gtid) != all.end()) {
        return std::nullopt;
    }
    return ReplicationError{
        refused_by_source,
        cat("Got fatal error 1236 from master when reading data from binary log: 'The binlog on "
            "the master is missing the GTID ",
            to_text(asked),
            " requested by the slave (even though both a prior and a subsequent sequence number "
            "does exist), and GTID strict mode is enabled'")};
}

} // namespace

Database& MariadbReplica::database() const
{
    return database_;
}

/// Relay log that was received by GTID is dropped when the first of both threads starts.
void MariadbReplica::before_start()
{
    if (is_by_gtid() && receiver() == Receiver::stopped && !applier_runs()) {
        drop_relay_log();
    }
}

void MariadbReplica::dropped_relay_log()
{
    passed_over_.clear();
    ++relay_number_;
    has_reached_source_ = false;
    received_ = database_.slave_position;
    knows_received_ = true;
}

std::size_t MariadbReplica::index_of(const std::string& /*file*/, std::uint64_t position) const
{
    return (position - first_transaction_at) / transaction_size;
}

/// The source has something in the domain, and not what was asked for.
ReplicationError MariadbReplica::ask(const Database& source)
{
    if (!is_by_gtid()) { // MariadbServer::apply_relay_log() names a log file that no source has
        return refusal();
    }
    for (const auto& [domain, gtid] : received_) {
        if (auto hole = refusal_of_hole(source.log, gtid)) {
            return *hole;
        }
    }
    const auto& applied_there = as_mariadb(source).slave_position;
    const bool is_refused = std::ranges::any_of(received_, [&](const auto& entry) {
        const auto& gtid = entry.second;
        const auto applied = applied_there.find(gtid.domain);
        const bool was_applied = applied != applied_there.end() && applied->second == gtid;
        return source.log.last_of(gtid.domain, gtid.server) < gtid.sequence && !was_applied &&
               source.log.last_in(gtid.domain) != 0;
    });
    if (is_refused) {
        return refusal();
    }
    has_reached_source_ = true;
    until_at_source_ = until_;
    asked_for_in_vain_ = received_;
    std::erase_if(asked_for_in_vain_, [&](const auto& entry) {
        return source.log.last_in(entry.first) != 0;
    });
    return {};
}

ReplicationError MariadbReplica::receive(const Database& source, const Transaction& transaction)
{
    const auto& gtid = transaction.gtid;
    if (until_at_source_ && (!until_at_source_->contains(gtid.domain) ||
                             until_at_source_->at(gtid.domain).sequence < gtid.sequence)) {
        return {};
    }
    const auto in_vain = asked_for_in_vain_.extract(gtid.domain);
    if (!in_vain.empty() &&
        source.log.last_of(gtid.domain, in_vain.mapped().server) < in_vain.mapped().sequence) {
        return refusal();
    }
    const auto known = received_.find(gtid.domain);
    if (known != received_.end() && gtid.sequence <= known->second.sequence) {
        return {};
    }
    received_[gtid.domain] = gtid;
    if (is_wanted(gtid)) {
        keep(transaction);
    } else {
        passed_over_.emplace_back(relay_log().size(), gtid);
    }
    return {};
}

/// What this server wrote itself comes back over the ring. Only one that acknowledges and has not
/// got it any more takes it: its crash recovery has taken that back (queue_event() in
/// sql/slave.cc).
bool MariadbReplica::is_wanted(const Gtid& gtid) const
{
    return gtid.server != database_.host().server_id ||
           (is_by_gtid() && database_.semi_sync.replica_enabled &&
            database_.log.last_in(gtid.domain) < gtid.sequence);
}

void MariadbReplica::before_applying()
{
    while (!passed_over_.empty() && passed_over_.front().first <= applied_count()) {
        note(passed_over_.front().second);
        database_.flush_commits(); // it is noted by a transaction that no binary log has
        passed_over_.pop_front();
    }
}

/// Under gtid_strict_mode nothing is logged that comes too late.
ReplicationError MariadbReplica::why_not_to_apply(const Transaction& transaction) const
{
    const auto& gtid = transaction.gtid;
    if (database_.log.last_in(gtid.domain) < gtid.sequence) {
        return {};
    }
    return {
        out_of_order,
        cat("An attempt was made to binlog GTID ",
            to_text(gtid),
            " which would create an out-of-order sequence number with existing GTID")};
}

void MariadbReplica::note(const Gtid& gtid)
{
    auto& noted = database_.slave_position[gtid.domain];
    if (noted.sequence < gtid.sequence) {
        noted = gtid;
    }
}

void MariadbReplica::applied(const Transaction& transaction)
{
    note(transaction.gtid);
}

mmm::db::Rows MariadbReplica::status() const
{
    if (!is_configured()) {
        return {};
    }
    const auto place = [](std::size_t count) {
        return std::to_string(first_transaction_at + transaction_size * count);
    };
    const bool follows = receiver() == Receiver::running && applier_runs();
    return one_row(
        {{"Master_Host", address()},
         {"Master_Port", "3306"},
         {"Slave_IO_Running", receiver_state()},
         {"Master_Server_Id", std::to_string(source_id())},
         {"Slave_SQL_Running", applier_runs() ? "Yes" : "No"},
         {"Last_IO_Errno", std::to_string(receiver_error().number)},
         {"Last_IO_Error", receiver_error().text},
         {"Last_SQL_Errno", std::to_string(applier_error().number)},
         {"Last_SQL_Error", applier_error().text},
         {"Relay_Log_File", relay_file()},
         {"Relay_Log_Pos", place(applied_count())},
         {"Master_Log_File", has_reached_source_ ? "source.000001" : ""},
         {"Read_Master_Log_Pos", place(relay_log().size())},
         {"Relay_Master_Log_File", "source.000001"},
         {"Exec_Master_Log_Pos", place(applied_count())},
         {"SQL_Delay", "0"},
         {"Until_Condition", until_ ? "Gtid" : "None"},
         {"Seconds_Behind_Master", follows ? std::optional<std::string>("0") : std::nullopt},
         {"Using_Gtid", is_by_gtid() ? "Slave_Pos" : "No"},
         {"Gtid_IO_Pos", is_by_gtid() && knows_received_ ? to_text(received_) : ""}});
}

} // namespace simulation
