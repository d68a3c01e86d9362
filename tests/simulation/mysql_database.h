// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What is MySQL's own in a simulated server (8.4): sets of transactions, and a crash recovery that
// commits whatever the binary log has, and nothing else.
#pragma once

#include "tests/simulation/database.h"
#include "tests/simulation/gtid_set.h"

#include <cstddef>
#include <vector>

namespace simulation {

class MysqlDatabase : public Database {
public:
    explicit MysqlDatabase(Host& host);

    /// @@gtid_executed
    [[nodiscard]] const GtidSet& executed() const { return executed_; }

    /// @@gtid_purged: committed, but missing in the binary log when the server started. It refuses
    /// each replica that lacks them, also when the log has got them back while it ran, and after
    /// later starts (seen on 9.7).
    [[nodiscard]] const GtidSet& purged() const { return purged_; }

    /// super_read_only stops administrators as well, but for what is no change of data.
    [[nodiscard]] bool lets_write(Transaction::Kind kind) const override
    {
        return !read_only || kind != Transaction::Kind::administrator;
    }

    bool change_end(const BinaryLog::File& file, std::size_t end, std::size_t restored) override;

    /// Which server_uuid it has (Gtid::server).
    [[nodiscard]] std::uint32_t uuid() const;

    /// Its file was removed while the server did not run.
    void take_new_uuid() { ++new_uuids_; }

private:
    /// Only transactions of InnoDB (end_to_roll_back() of lib/model/binlog/binlog_file.h), and all
    /// or nothing.
    [[nodiscard]] bool can_take_back(Transaction::Kind kind) const override
    {
        return kind == Transaction::Kind::client || kind == Transaction::Kind::administrator;
    }

    void erased() override;
    void begin_closed(bool rolls_back) override;
    void committed(const Transaction& transaction) override;
    [[nodiscard]] Gtid next_gtid() override;

    /// Only its client is gone (seen on 9.7).
    [[nodiscard]] bool is_released_by_kill() const override { return false; }

    /// As if a replica had acknowledged it (seen on 9.7).
    [[nodiscard]] bool tells_when_it_ends() const override { return true; }

    GtidSet executed_;
    GtidSet purged_;
    std::uint64_t next_number_ = 1;
    std::uint32_t new_uuids_ = 0;
    /// The data has them, and the binary log has lost them.
    std::vector<Transaction> unlogged_;
    GtidSet logged_late_; ///< put back while the server ran
};

/// Of a history in which each server is one of MySQL.
MysqlDatabase& as_mysql(Database& database);
const MysqlDatabase& as_mysql(const Database& database);

} // namespace simulation
