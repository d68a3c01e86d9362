// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/mysql_replica.h"

#include "lib/base/cat.h"
#include "tests/simulation/mysql_database.h"
#include "tests/simulation/statement_parts.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <optional>

namespace simulation {

using mmm::cat;

namespace {

/// ER_SERVER_SOURCE_FATAL_ERROR_READING_BINLOG, in the text of which the source's own number is.
constexpr int fatal_error_of_source = 13114;

ReplicationError refusal(std::string_view why)
{
    return {
        fatal_error_of_source,
        cat("Got fatal error 1236 from source when reading data from binary log: '", why, "'")};
}

} // namespace

Database& MysqlReplica::database() const
{
    return database_;
}

void MysqlReplica::server_begins()
{
    const auto size = relay_log().size();
    for (auto& file : files_) {
        file.first = std::min(file.first, size);
    }
    received_ = {};
    if (world().rules.recovers_relay_log) {
        pass_over(size - applied_count());
    } else {
        for (const auto& transaction : relay_log()) {
            received_.add(transaction.gtid);
        }
    }
    files_.push_back({files_.back().number + 1, size, received_});
}

void MysqlReplica::dropped_relay_log()
{
    files_ = {File{files_.back().number + 1}};
    received_ = {};
}

const MysqlReplica::File* MysqlReplica::find(const std::string& name) const
{
    const auto found = std::ranges::find_if(files_, [&](const File& file) {
        return name.empty() || relay_file_name(file.number) == name;
    });
    return found == files_.end() ? nullptr : &*found;
}

std::vector<Transaction> MysqlReplica::part_of(const File& file) const
{
    const auto next = std::ranges::find(files_, file.number + 1, &File::number);
    const auto end = next == files_.end() ? relay_log().size() : next->first;
    const auto at = [&](std::size_t i) {
        return relay_log().begin() + static_cast<std::ptrdiff_t>(i);
    };
    return {at(file.first), at(end)};
}

std::size_t MysqlReplica::index_of(const std::string& file, std::uint64_t position) const
{
    const auto* found = find(file);
    const auto in_file = position < first_transaction_at
                             ? std::uint64_t{0}
                             : (position - first_transaction_at) / transaction_size;
    return (found == nullptr ? relay_log().size() : found->first) + in_file;
}

/// Binlog_sender::check_start_file(): the source must have all that the replica lacks, and the
/// replica nothing of the source's own that the source has not got.
ReplicationError MysqlReplica::ask(const Database& source)
{
    const auto& theirs = as_mysql(source);
    source_uuid_ = theirs.uuid();
    had_ = database_.executed();
    had_.add(received_);
    GtidSet logged; // what waits for a replica as well
    for (const auto& transaction : source.log.transactions()) {
        logged.add(transaction.gtid);
    }
    logged.add(theirs.executed());
    if (!logged.covers(had_, theirs.uuid())) {
        return refusal(
            "Replica has more GTIDs than the source has, using the source's SERVER_UUID");
    }
    if (!had_.covers(theirs.purged())) {
        return refusal("the source purged required binary logs");
    }
    return {};
}

/// Its own transactions come back over the ring: it leaves them out, also when it has lost them
/// (queue_event() in rpl_replica.cc; replicate_same_server_id).
ReplicationError MysqlReplica::receive(const Database& /*source*/, const Transaction& transaction)
{
    const auto& gtid = transaction.gtid;
    const bool is_own = gtid.server_id() == database_.host().server_id &&
                        transaction.kind != Transaction::Kind::empty;
    if (!is_own && !had_.has(gtid)) {
        received_.add(gtid);
        keep(transaction);
    }
    return {};
}

/// What is executed already is passed over, whatever the applier begins with.
void MysqlReplica::before_applying()
{
    while (applied_count() < relay_log().size() &&
           database_.executed().has(relay_log()[applied_count()].gtid)) {
        pass_over(1);
    }
}

const MysqlReplica::File& MysqlReplica::applied_file() const
{
    return *std::ranges::find_if(files_.rbegin(), files_.rend(), [&](const File& file) {
        return file.first <= applied_count();
    });
}

mmm::db::Rows MysqlReplica::status() const
{
    if (!is_configured()) {
        return {};
    }
    const auto place = [](std::size_t count) {
        return std::to_string(first_transaction_at + transaction_size * count);
    };
    const bool follows = receiver() == Receiver::running && applier_runs();
    const auto& file = applied_file();
    // Only the end of the source's log is told as the source tells it.
    const bool has_all = receiver() == Receiver::running && source() != nullptr &&
                         sent_count() == source()->log.size();
    return one_row(
        {{"Channel_Name", ""},
         {"Source_Host", address()},
         {"Source_Port", "3306"},
         {"Source_Server_Id", std::to_string(source_id())},
         {"Source_UUID", source_id() == 0 ? "" : uuid_of(source_uuid_)},
         {"Replica_IO_Running", receiver_state()},
         {"Replica_IO_State", ""},
         {"Replica_SQL_Running", applier_runs() ? "Yes" : "No"},
         {"Last_IO_Errno", std::to_string(receiver_error().number)},
         {"Last_IO_Error", receiver_error().text},
         {"Last_SQL_Errno", std::to_string(applier_error().number)},
         {"Last_SQL_Error", applier_error().text},
         {"SQL_Delay", "0"},
         {"Seconds_Behind_Source", follows ? std::optional<std::string>("0") : std::nullopt},
         {"Auto_Position", is_by_gtid() ? "1" : "0"},
         {"Source_Log_File",
          has_all ? source()->log.name_of(source()->log.files().back()) : "source.000001"},
         {"Read_Source_Log_Pos",
          has_all ? std::to_string(source()->log.size_of(source()->log.files().back()))
                  : place(relay_log().size())},
         {"Relay_Source_Log_File", "source.000001"},
         {"Exec_Source_Log_Pos", place(applied_count())},
         {"Relay_Log_File", relay_file_name(file.number)},
         {"Relay_Log_Pos", place(applied_count() - file.first)},
         {"Retrieved_Gtid_Set", received_.to_text()}});
}

} // namespace simulation
