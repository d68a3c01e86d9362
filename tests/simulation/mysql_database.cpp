// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/mysql_database.h"

#include "lib/base/cat.h"
#include "tests/simulation/mysql_replica.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <memory>

namespace simulation {

MysqlDatabase::MysqlDatabase(Host& host)
    : Database(host, std::make_unique<MysqlReplica>(*this))
{
}

/// What was cut off the log is rolled back, unless the storage engine had committed it: it keeps
/// the GTIDs with the data (8.0.17; Reference Manual, "mysql.gtid_executed Table").
bool MysqlDatabase::change_end(const BinaryLog::File& file, std::size_t end, std::size_t restored)
{
    if (restored == 0) {
        const auto& logged = log.transactions();
        for (auto i = end; i < noted(); ++i) {
            unlogged_.push_back(logged[i]);
        }
        cut_log(end);
        return true;
    }
    if (restored > unlogged_.size()) {
        world().judge.blame(
            mmm::cat("the log of ", host().name, " gets back what its data does not have"));
        return true;
    }
    const auto behind = unlogged_.begin() + static_cast<std::ptrdiff_t>(restored);
    log.add_to(file, {unlogged_.begin(), behind});
    for (auto one = unlogged_.begin(); pid() != 0 && one != behind; ++one) {
        logged_late_.add(one->gtid);
    }
    unlogged_.erase(unlogged_.begin(), behind);
    log_grew(end, restored);
    return true;
}

/// Semi-sync with the option file of lib/tools/setup/server_settings.cpp.
void MysqlDatabase::begin_closed(bool /*rolls_back*/)
{
    semi_sync.replica_enabled = true;
    next_number_ = 1;
    purged_ = logged_late_;
    for (const auto& transaction : unlogged_) {
        purged_.add(transaction.gtid);
    }
    executed_ = purged_;
    for (const auto& transaction : log.transactions()) {
        executed_.add(transaction.gtid);
    }
}

void MysqlDatabase::erased()
{
    unlogged_.clear();
    logged_late_ = {};
    take_new_uuid();
}

void MysqlDatabase::committed(const Transaction& transaction)
{
    executed_.add(transaction.gtid);
}

/// The lowest free one since the start, so that what was rolled back gives its numbers to others
/// (Gtid_state::get_automatic_gno()).
Gtid MysqlDatabase::next_gtid()
{
    const auto number = executed_.first_free(uuid(), next_number_);
    next_number_ = number + 1;
    return {0, uuid(), number};
}

std::uint32_t MysqlDatabase::uuid() const
{
    constexpr std::uint32_t next_uuid = 10;
    return new_uuids_ * next_uuid + host().server_id;
}

MysqlDatabase& as_mysql(Database& database)
{
    return static_cast<MysqlDatabase&>(database);
}

const MysqlDatabase& as_mysql(const Database& database)
{
    return static_cast<const MysqlDatabase&>(database);
}

} // namespace simulation
