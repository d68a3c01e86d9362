// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What is MariaDB's own in a simulated server: positions by domain, and a crash recovery that takes
// back what no replica has acknowledged.
#pragma once

#include "tests/simulation/database.h"

#include <cstddef>
#include <cstdint>
#include <utility>

namespace simulation {

class MariadbDatabase : public Database {
public:
    explicit MariadbDatabase(Host& host);

    /// The next transaction comes behind it, also when another position is set right afterwards.
    void count_from(const Position& position) { counted_ = merged(std::move(counted_), position); }

    std::uint32_t domain = 0;
    Position slave_position;

private:
    void take_back_unacknowledged() override;
    void lost(const Transaction& transaction) override;
    void recovered(const Transaction& transaction) override;
    void erased() override;
    void begin_closed(bool rolls_back) override;
    [[nodiscard]] Gtid next_gtid() override;

    [[nodiscard]] bool is_released_by_kill() const override { return true; }

    [[nodiscard]] bool tells_when_it_ends() const override { return false; }

    Position counted_;
};

/// Of a history in which each server is one of MariaDB.
MariadbDatabase& as_mariadb(Database& database);
const MariadbDatabase& as_mariadb(const Database& database);

} // namespace simulation
