// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/clients.h"

#include "tests/simulation/world.h"

#include <algorithm>

namespace simulation {

namespace {

/// Sessions that wait for a commit; no more clients come then.
constexpr std::size_t most_waiting = 20;

/// The shortest that docs/durability.md allows.
constexpr Time query_timeout = second;
constexpr Time retransmission = 200 * millisecond;
/// The commit guard has so long to record a cancelled commit.
constexpr Time time_to_record = second;

bool is_within_reach(const Host& host)
{
    return host.connected || world().rules.clients_cancel;
}

bool holds_clients(const Host& host)
{
    return host.holds_clients_until > world().scheduler.now() || world().has_lease_run_out(host);
}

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
    for (const auto& other : world().hosts) { // some clients stay with a fenced writer
        host = other->is_fenced && !other->database.read_only && luck_.percent(50) ? other.get()
                                                                                   : host;
    }
    if (host == nullptr || !host->powered || !is_within_reach(*host) || holds_clients(*host)) {
        return;
    }
    auto& database = host->database;
    if (!database.listens() || database.read_only || database.closing ||
        database.under_way() >= most_waiting) {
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
        } else if (fate == Fate::cancelled) {
            hear_of_cancelled(number, *host);
        }
    });
    if (world().rules.clients_cancel) {
        scheduler_.after(query_timeout, [this, number, host, sent_at = scheduler_.now()] {
            cancel(number, *host, sent_at);
        });
    }
}

void Clients::cancel(int number, Host& host, Time sent_at)
{
    if (host.ended_connections_at >= sent_at) {
        return;
    }
    if (holds_clients(host)) {
        scheduler_.after(
            retransmission, [this, number, &host, sent_at] { cancel(number, host, sent_at); });
    } else {
        host.database.cancel(number);
    }
}

/// The guard rests on time. So the commit counts as acknowledged unless a fault got in the guard's
/// way.
void Clients::hear_of_cancelled(int number, const Host& from)
{
    world().story.tell(
        from.name, mmm::cat("confirms write ", number, ", which its client has cancelled"));
    scheduler_.after(time_to_record, [this, number, &from, at = scheduler_.now()] {
        if (world().judge.was_guard_hindered(from, at)) {
            unguarded_.insert(&from);
        } else {
            acknowledged_.push_back(number);
        }
    });
}

/// An answer that was sent arrives, unless the network is gone.
void Clients::hear(int number, const Host& from)
{
    if (!is_within_reach(from) || world().has_lease_run_out(from)) {
        return;
    }
    acknowledged_.push_back(number);
    last_acknowledged_at_ = scheduler_.now();
    world().judge.acknowledged(from);
}

} // namespace simulation
