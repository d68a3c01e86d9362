// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/clients.h"

#include "tests/simulation/world.h"

#include <algorithm>

namespace simulation {

namespace {

/// Sessions that wait for a commit; no more clients come then.
constexpr std::size_t most_waiting = 20;

} // namespace

void Clients::begin()
{
    scheduler_.after(World::delay(luck_, 20 * millisecond, 200 * millisecond), [this] {
        write();
        begin();
    });
}

void Clients::expect_only(std::vector<int> writes)
{
    std::ranges::sort(writes);
    std::erase_if(
        acknowledged_, [&](int number) { return !std::ranges::binary_search(writes, number); });
}

void Clients::write()
{
    auto* host = world().pacemaker.writers_address();
    if (host == nullptr || !host->powered || !host->connected) {
        return;
    }
    auto& database = host->database;
    if (!database.listens() || database.read_only || database.closing ||
        database.waiting() >= most_waiting) {
        return;
    }
    const auto number = ++writes_;
    Transaction transaction;
    transaction.write = number;
    transaction.takes = world().next_statement_takes();
    database.write(transaction, [this, number, host](Fate fate) {
        if (fate == Fate::acknowledged) {
            const auto latency = World::delay(luck_, 50, millisecond);
            scheduler_.after(latency, [this, number, host] { hear(number, *host); });
        }
    });
}

/// An answer that was sent arrives, unless the network is gone.
void Clients::hear(int number, const Host& from)
{
    if (!from.connected) {
        return;
    }
    acknowledged_.push_back(number);
    last_acknowledged_at_ = scheduler_.now();
    world().judge.acknowledged(from);
}

} // namespace simulation
