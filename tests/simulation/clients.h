// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Clients of the cluster: they write through the writer's address, and note what was acknowledged.
#pragma once

#include "tests/simulation/chance.h"
#include "tests/simulation/scheduler.h"

#include <cstdint>
#include <set>
#include <vector>

namespace simulation {

struct Host;

class Clients {
public:
    Clients(Scheduler& scheduler, std::uint64_t luck)
        : scheduler_(scheduler)
        , luck_(luck)
    {
    }

    void begin();

    void change_luck(std::uint64_t luck) { luck_ = Chance(luck); }

    /// The numbers of the writes whose commit a client was told of, in that order.
    [[nodiscard]] const std::vector<int>& acknowledged() const { return acknowledged_; }

    /// The host has confirmed a cancelled commit that its guard had no chance to record.
    [[nodiscard]] bool has_unguarded_commit(const Host& host) const
    {
        return unguarded_.contains(&host);
    }

    /// The loss of all other writes has been judged, and counts against no later writer.
    void expect_only(std::vector<int> writes);

    [[nodiscard]] Time last_acknowledged_at() const { return last_acknowledged_at_; }

private:
    void write();
    void cancel(int number, Host& host, Time sent_at);
    void hear_of_cancelled(int number, const Host& from);
    void hear(int number, const Host& from);

    Scheduler& scheduler_;
    Chance luck_;
    int writes_ = 0;
    std::set<const Host*> unguarded_;
    std::vector<int> acknowledged_;
    Time last_acknowledged_at_ = 0;
};

} // namespace simulation
