// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/course.h"

#include "tests/simulation/memory.h"
#include "tests/simulation/world.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

namespace simulation {

namespace {

/// All that the world depends on until the end of the beginning.
struct Origin {
    Rules rules;
    Beginning beginning;
    Telling telling;
    std::vector<Fault> faults;

    bool operator==(const Origin&) const = default;
};

/// In the place of the last one.
void make_world(const Rules& rules, std::uint64_t luck, Telling telling)
{
    drop_history();
    const UseMemory use(Memory::of_history);
    World::begin(luck, rules, telling == Telling::story);
}

Snapshot live_through(const Origin& origin)
{
    make_world(origin.rules, origin.beginning.luck, origin.telling);
    {
        const UseMemory use(Memory::of_history);
        world().arrange(origin.faults);
        world().run_until(origin.beginning.lasts);
    }
    return Snapshot(world().scheduler.used_stacks());
}

void make_ready_for_faults(const History& history, Telling telling)
{
    static std::optional<std::pair<Origin, Snapshot>> last;
    if (!history.beginning) {
        last.reset();
        make_world(history.rules, history.luck, telling);
        return;
    }
    Origin origin{history.rules, *history.beginning, telling, history.faults};
    std::erase_if(
        origin.faults, [&](const Fault& fault) { return fault.at >= origin.beginning.lasts; });
    if (last && last->first == origin) {
        last->second.restore();
    } else {
        last.emplace(origin, live_through(origin));
    }
    world().change_luck(history.luck);
}

} // namespace

Course run(const History& history, Telling telling)
{
    make_ready_for_faults(history, telling);
    std::vector<std::string> outline;
    {
        const UseMemory use(Memory::of_history);
        if (history.ends_at) {
            world().rules.keeps_earlier_values = false; // those of the beginning are enough
            world().arrange(history.faults);
            world().run_until(*history.ends_at);
        } else {
            world().run(history.faults);
        }
        if (telling == Telling::outline) {
            outline = world().outline.finish();
        }
    }
    return {world().judge.verdict(), world().story.lines(), outline}; // lasting copies
}

History made_smaller(History history)
{
    for (std::size_t i = 0; i < history.faults.size();) {
        auto smaller = history;
        smaller.faults.erase(smaller.faults.begin() + static_cast<std::ptrdiff_t>(i));
        if (run(smaller, Telling::nothing).verdict.empty()) {
            ++i;
        } else {
            history = std::move(smaller);
            i = 0;
        }
    }
    return history;
}

} // namespace simulation
