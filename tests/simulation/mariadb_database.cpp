// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/mariadb_database.h"

#include "lib/model/gtid/closed_domain.h"
#include "tests/simulation/host.h"
#include "tests/simulation/mariadb_replica.h"

#include <algorithm>
#include <memory>
#include <vector>

namespace simulation {

MariadbDatabase::MariadbDatabase(Host& host)
    : Database(host, std::make_unique<MariadbReplica>(*this))
{
}

/// The position of the applier goes back with what it had applied. What came back over the ring was
/// noted in a transaction of its own, and that stays.
void MariadbDatabase::take_back_unacknowledged()
{
    const std::vector<Transaction> gone(
        log.transactions().begin() + static_cast<std::ptrdiff_t>(noted()),
        log.transactions().end());
    log.cut_to(noted());
    for (const auto& transaction : gone) {
        if (transaction.gtid.server != host().server_id) {
            lost(transaction);
        }
    }
}

void MariadbDatabase::lost(const Transaction& transaction)
{
    const auto applied = slave_position.find(transaction.gtid.domain);
    if (applied == slave_position.end() || applied->second.sequence < transaction.gtid.sequence) {
        return;
    }
    const auto before = log.position().find(transaction.gtid.domain);
    if (before == log.position().end()) {
        slave_position.erase(applied);
    } else {
        applied->second = before->second;
    }
}

/// The applier's position is a part of each transaction.
void MariadbDatabase::recovered(const Transaction& transaction)
{
    if (transaction.gtid.server != host().server_id) {
        slave_position[transaction.gtid.domain] = transaction.gtid;
    }
}

/// As the agent's options want it: own writes in a domain of their own.
void MariadbDatabase::begin_closed(bool rolls_back)
{
    semi_sync.replica_enabled = rolls_back;
    domain = mmm::model::closed_domain(0, host().server_id);
    counted_ = slave_position;
}

void MariadbDatabase::erased()
{
    slave_position.clear();
}

Gtid MariadbDatabase::next_gtid()
{
    const auto last_of = [this](const Position& position) {
        const auto found = position.find(domain);
        return found == position.end() ? 0 : found->second.sequence;
    };
    const auto last = std::max({log.last_in(domain), last_of(slave_position), last_of(counted_)});
    return {domain, host().server_id, last + 1};
}

MariadbDatabase& as_mariadb(Database& database)
{
    return static_cast<MariadbDatabase&>(database);
}

const MariadbDatabase& as_mariadb(const Database& database)
{
    return static_cast<const MariadbDatabase&>(database);
}

} // namespace simulation
