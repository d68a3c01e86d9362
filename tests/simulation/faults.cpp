// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/faults.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "tests/simulation/mond.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace simulation {

using mmm::cat;

namespace {

using Kind = Fault::Kind;

struct NamedTarget {
    Target target;
    std::string_view word;
};

constexpr std::array targets{
    NamedTarget{Target::writer, "writer"},
    NamedTarget{Target::other_master, "other_master"},
    NamedTarget{Target::slave, "slave"}};

struct NamedKind {
    Kind kind;
    std::string_view word;
    std::string_view sentence; ///< for the story
    bool lasts = false;
};

/// The first ones are chosen more often: without a lost writer nothing is at stake.
constexpr std::array kinds{
    NamedKind{Kind::kill_server, "kill_server", "the server is killed"},
    NamedKind{Kind::cut_power, "cut_power", "the power is cut"},
    NamedKind{Kind::move_writer, "move_writer", "an operator moves the writer"},
    NamedKind{Kind::kill_program, "kill_program", "a program of the agent is about to be killed"},
    NamedKind{Kind::lose_host, "lose_host", "burns down"},
    NamedKind{Kind::stand_by, "stand_by", "an operator takes the host out for a while", true},
    NamedKind{Kind::cut_network, "cut_network", "the network is cut off", true},
    NamedKind{Kind::stop_receiver, "stop_receiver", "an operator stops the receiver", true},
    NamedKind{
        Kind::long_statement,
        "long_statement",
        "a client writes what replicas take long to apply",
        true},
    NamedKind{Kind::write_by_hand, "write_by_hand", "an administrator writes"},
    NamedKind{Kind::flush_by_hand, "flush_by_hand", "an administrator flushes tables"},
    NamedKind{Kind::open_by_hand, "open_by_hand", "an administrator opens the server and writes"},
    NamedKind{Kind::start_slowly, "start_slowly", "the next start takes long", true},
    NamedKind{Kind::kill_cluster, "kill_cluster", "Corosync and Pacemaker are killed", true},
    NamedKind{Kind::freeze_executor, "freeze_executor", "Pacemaker's executor is frozen", true},
    NamedKind{Kind::kill_mond, "kill_mond", "mmm_mond is killed"},
    NamedKind{
        Kind::fail_tools, "fail_tools", "some calls of Pacemaker's tools fail for a while", true},
    NamedKind{Kind::fail_notes, "fail_notes", "no note can be written for a while", true},
    NamedKind{Kind::set_clock, "set_clock", "the clock is set wrong", true}};
constexpr std::size_t frequent_kinds = 4;

constexpr std::array<std::string_view, 8> programs{
    "promote", "demote", "start", "stop", "notify", "monitor", "mmm-follower", "mmm-recorder"};

const NamedKind& named(Kind kind)
{
    return *std::ranges::find(kinds, kind, &NamedKind::kind);
}

template<typename List>
const auto& any_of_first(const List& list, std::size_t count, Chance& chance)
{
    return list[static_cast<std::size_t>(chance.between(0, static_cast<std::int64_t>(count) - 1))];
}

/// The writer as clients see it; before there is one, the first master.
Host& host_of(Target target)
{
    const auto& hosts = world().hosts;
    if (target == Target::slave) {
        return *hosts[2];
    }
    const auto* writer = world().pacemaker.promoted();
    const bool is_second = writer == hosts[1].get();
    return *hosts[is_second == (target == Target::writer) ? 1 : 0];
}

bool is_blow(Kind kind)
{
    return kind == Kind::kill_server || kind == Kind::cut_power || kind == Kind::lose_host ||
           kind == Kind::cut_network || kind == Kind::kill_program || kind == Kind::stop_receiver ||
           kind == Kind::kill_cluster;
}

void write_by_hand(Host& host, Transaction::Kind kind)
{
    if (!host.database.listens() || !host.database.lets_write(kind)) {
        return;
    }
    Transaction transaction;
    transaction.kind = kind;
    host.database.write(transaction, [](Fate) {});
}

/// By hand: replication stays so until whoever did it starts it again.
void stop_receiver(Host& host, Time lasts)
{
    if (!host.database.listens()) {
        return;
    }
    host.database.replica.stop_receiver();
    world().scheduler.after(lasts, [&host] {
        if (host.database.listens()) {
            host.database.replica.start_by_hand();
        }
    });
}

/// An action that is under way goes on, and so does the server.
void kill_cluster(Host& host, Time without_fencing)
{
    if (!host.powered || !world().pacemaker.is_member(host)) {
        return;
    }
    host.runs_cluster = false;
    host.unfenced_until = world().scheduler.now() + without_fencing;
    world().pacemaker.notice(host);
    if (host.mond) {
        host.mond->executor_ended();
    }
}

void kill_mond(Host& host)
{
    if (host.mond && host.mond->runs()) { // else an action waits for the daemon's end
        host.mond.reset();
    }
}

void move_writer()
{
    auto& pacemaker = world().pacemaker;
    if (pacemaker.promoted() != nullptr) {
        pacemaker.move_writer(host_of(Target::other_master).name);
    }
}

} // namespace

std::string Fault::to_text() const
{
    return cat(
        at / millisecond,
        " ",
        std::ranges::find(targets, target, &NamedTarget::target)->word,
        " ",
        named(kind).word,
        lasts == 0 ? "" : cat(" ", lasts / millisecond),
        program.empty() ? "" : cat(" ", program, " ", wait));
}

mmm::Result<Fault> Fault::parse(std::string_view text)
{
    const auto words = mmm::split(text);
    const auto word = [&](std::size_t i) { return i < words.size() ? words[i] : std::string(); };
    const auto time = mmm::parse_number<Time>(word(0));
    const auto* const known_target = std::ranges::find(targets, word(1), &NamedTarget::word);
    const auto* const known_kind = std::ranges::find(kinds, word(2), &NamedKind::word);
    if (!time || known_target == targets.end() || known_kind == kinds.end()) {
        return mmm::Error{mmm::Errc::malformed_input, cat("\"", text, "\" is no fault")};
    }
    Fault fault;
    fault.at = *time * millisecond;
    fault.target = known_target->target;
    fault.kind = known_kind->kind;
    if (known_kind->lasts) {
        fault.lasts = mmm::parse_number<Time>(word(3)).value_or(1) * millisecond;
    } else if (fault.kind == Kind::kill_program) {
        fault.program = word(3);
        fault.wait = mmm::parse_number<int>(word(4)).value_or(1);
    }
    return fault;
}

std::vector<Fault> choose_faults(Chance& chance, Time first_at)
{
    constexpr int most_faults = 5;
    constexpr int most_waits = 60;
    std::vector<Fault> faults;
    auto at = first_at;
    for (auto left = chance.between(1, most_faults); left > 0; --left) {
        Fault fault;
        fault.at = at;
        // Often in the middle of what the one before has begun.
        at += chance.percent(60) ? chance.between(0, 3 * second) : chance.between(0, 12 * second);
        const auto choices = chance.percent(60) ? frequent_kinds : kinds.size();
        const auto& kind = any_of_first(kinds, choices, chance);
        fault.kind = kind.kind;
        fault.target = any_of_first(targets, targets.size(), chance).target;
        if (kind.lasts) {
            fault.lasts = chance.between(100, chance.percent(50) ? 5000 : 60000) * millisecond;
            if (fault.kind == Kind::long_statement && chance.percent(20)) {
                fault.lasts *= 5; // longer than any action may take
            }
        } else if (fault.kind == Kind::kill_program) {
            fault.program = any_of_first(programs, programs.size(), chance);
            fault.wait = static_cast<int>(chance.between(1, most_waits));
        }
        faults.push_back(fault);
    }
    return faults;
}

void let_happen(const Fault& fault)
{
    auto& now = world();
    auto& host = host_of(fault.target);
    now.outline.begin();
    now.story.tell(host.name, cat("*** ", named(fault.kind).sentence));
    now.blows += is_blow(fault.kind) ? 1 : 0;
    now.judge.hit(host, fault.kind);
    switch (fault.kind) {
    case Kind::kill_server:
        host.database.crash();
        break;
    case Kind::cut_power:
        now.power_off(host);
        break;
    case Kind::lose_host:
        now.lose(host);
        break;
    case Kind::stand_by:
        now.pacemaker.stand_by(host, fault.lasts);
        break;
    case Kind::cut_network:
        now.cut_network(host, fault.lasts);
        break;
    case Kind::move_writer:
        move_writer();
        break;
    case Kind::kill_program:
        now.doomed = {&host, fault.program, fault.wait};
        break;
    case Kind::stop_receiver:
        stop_receiver(host, fault.lasts);
        break;
    case Kind::long_statement:
        now.statement_takes = fault.lasts;
        break;
    case Kind::write_by_hand:
        write_by_hand(host, Transaction::Kind::administrator);
        break;
    case Kind::flush_by_hand:
        write_by_hand(host, Transaction::Kind::maintenance);
        break;
    case Kind::open_by_hand:
        if (host.database.listens()) {
            host.database.is_opened_by_hand |= std::exchange(host.database.read_only, false);
            write_by_hand(host, Transaction::Kind::administrator);
        }
        break;
    case Kind::start_slowly:
        host.slow_start = fault.lasts;
        break;
    case Kind::kill_cluster:
        kill_cluster(host, fault.lasts);
        break;
    case Kind::freeze_executor:
        host.frozen_until = now.scheduler.now() + fault.lasts;
        break;
    case Kind::kill_mond:
        kill_mond(host);
        break;
    case Kind::fail_tools:
        host.tools_fail_until = now.scheduler.now() + fault.lasts;
        break;
    case Kind::fail_notes:
        host.notes_fail_until = now.scheduler.now() + fault.lasts;
        break;
    case Kind::set_clock:
        host.clock_ahead = fault.target == Target::other_master ? -fault.lasts : fault.lasts;
        break;
    }
}

} // namespace simulation
