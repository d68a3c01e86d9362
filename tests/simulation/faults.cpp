// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/faults.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "tests/simulation/administrator.h"
#include "tests/simulation/mond.h"
#include "tests/simulation/start_by_hand.h"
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
    NamedTarget{Target::slave, "slave"},
    NamedTarget{Target::all, "all"}};
constexpr std::size_t single_targets = 3;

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
    NamedKind{Kind::set_clock, "set_clock", "the clock is set wrong", true},
    NamedKind{Kind::slow_commit, "slow_commit", "the next commit is slow to become visible", true},
    NamedKind{Kind::skip_syncs, "skip_syncs", "an administrator switches the syncs off", true},
    NamedKind{Kind::start_by_hand, "start_by_hand", "Pacemaker is stopped for work by hand", true},
    NamedKind{Kind::switch_off, "switch_off", "the power is cut for a while", true},
    NamedKind{Kind::restart_cluster, "restart_cluster", "all hosts are shut down and booted"},
    NamedKind{
        Kind::delete_attributes,
        "delete_attributes",
        "all permanent attributes and properties are deleted"},
    NamedKind{Kind::remove_node, "remove_node", "the node is removed from the cluster"},
    NamedKind{Kind::reinstall, "reinstall", "the host is reinstalled with an empty server"},
    NamedKind{Kind::rename_host, "rename_host", "the host gets a new name"},
    NamedKind{
        Kind::rename_resource, "rename_resource", "the resource is made again under a new name"},
    NamedKind{
        Kind::restore_cib,
        "restore_cib",
        "all hosts get a saved cib.xml, and this one boots last",
        true},
    NamedKind{Kind::empty_notes, "empty_notes", "/var/lib/mmm-ha is emptied"},
    NamedKind{Kind::fill_disk, "fill_disk", "/var/lib/mmm-ha is full for a while", true},
    NamedKind{Kind::delete_row, "delete_row", "a stored value is deleted"},
    NamedKind{Kind::set_back, "set_back", "a stored value is set back"},
    NamedKind{Kind::accept_loss, "accept_loss", "an operator overrides a refusal, if there is one"},
    NamedKind{Kind::expect_writer, "expect_writer", "there must be a writer now"}};
constexpr std::size_t frequent_kinds = 4;
constexpr auto usual_kinds = static_cast<std::size_t>(Kind::slow_commit);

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
           kind == Kind::kill_cluster || kind == Kind::start_by_hand;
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

/// A restart ends it sooner.
void skip_syncs(Database& database, Time lasts)
{
    if (!database.listens()) {
        return;
    }
    database.syncs_commits = false;
    world().scheduler.after(lasts, [&database, life = database.life()] {
        if (database.life() == life) {
            database.syncs_commits = true;
            database.syncs_on_since = world().scheduler.now();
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

/// Some replicas fall behind, and then the writer is away for long: few hosts have its last
/// commits.
std::vector<Fault> choose_risky_faults(Chance& chance, Time at)
{
    constexpr std::array hindrances{
        Kind::stop_receiver, Kind::stop_receiver, Kind::stand_by, Kind::switch_off};
    constexpr std::array blows{Kind::cut_power, Kind::cut_power, Kind::stand_by, Kind::kill_server};
    std::vector<Fault> faults;
    const auto add = [&](Kind kind, Target target, Time longest_pause) {
        at += chance.between(0, longest_pause);
        const auto lasts = named(kind).lasts ? chance.between(10, 60) * second : 0;
        faults.push_back({at, kind, target, lasts});
    };
    if (chance.percent(40)) {
        add(Kind::move_writer, Target::writer, 4 * second);
    }
    at += 3 * second;
    const bool is_master_behind = chance.percent(60);
    add(any_of_first(hindrances, hindrances.size(), chance),
        is_master_behind ? Target::other_master : Target::slave,
        4 * second);
    if (chance.percent(50)) {
        add(Kind::long_statement, Target::writer, second);
    }
    at += chance.between(0, 8 * second);
    if (chance.percent(60)) {
        add(any_of_first(blows, blows.size(), chance),
            is_master_behind ? Target::slave : Target::other_master,
            second);
    }
    add(chance.percent(50) ? Kind::lose_host : Kind::switch_off, Target::writer, second);
    return faults;
}

/// One replica falls behind, so that the last commits rest on the `witness`, which may go as well.
/// Then the writer goes, as a rule not before a slow commit is visible.
std::vector<Fault> choose_narrow_failover(Chance& chance, Time at, Target witness, Time visible_at)
{
    constexpr std::array absences{
        Kind::stand_by, Kind::stand_by, Kind::cut_power, Kind::cut_network, Kind::kill_server};
    constexpr std::array ends{
        Kind::kill_server, Kind::cut_power, Kind::cut_power, Kind::lose_host, Kind::move_writer};
    std::vector<Fault> faults;
    const auto add = [&](Kind kind, Target target) {
        faults.push_back(
            {at, kind, target, named(kind).lasts ? chance.between(10, 40) * second : 0});
    };
    add(chance.percent(80) ? Kind::stop_receiver : Kind::stand_by,
        witness == Target::slave ? Target::other_master : Target::slave);
    at += chance.between(0, 2 * second);
    if (chance.percent(70)) {
        add(any_of_first(absences, absences.size(), chance), witness);
    }
    at = chance.percent(70) ? std::max(at, visible_at) : at;
    at += chance.between(0, second);
    add(any_of_first(ends, ends.size(), chance), Target::writer);
    return faults;
}

Fault choose_act(Chance& chance, Time first_at, Time last_at)
{
    constexpr std::array acts{
        Kind::delete_attributes,
        Kind::remove_node,
        Kind::reinstall,
        Kind::rename_host,
        Kind::rename_resource,
        Kind::restore_cib,
        Kind::empty_notes,
        Kind::fill_disk};
    Fault act;
    act.kind = any_of_first(acts, acts.size(), chance);
    act.target = any_of_first(targets, single_targets, chance).target;
    const bool is_afterwards = chance.percent(act.kind == Kind::fill_disk ? 20 : 70);
    act.at = is_afterwards ? last_at + chance.between(0, 20 * second)
                           : chance.between(first_at, last_at);
    act.lasts = named(act.kind).lasts ? chance.between(1, 60) * second : 0;
    for (const auto& option : options_of(act.kind)) {
        if (chance.percent(50)) {
            act.details.push_back(option);
        }
    }
    if (act.kind == Kind::restore_cib) {
        act.details = {cat(chance.between(0, act.at / millisecond))};
    }
    return act;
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
        program.empty() ? "" : cat(" ", program, " ", wait),
        details.empty() ? "" : cat(" ", mmm::join(details, " ")));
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
    const bool has_details = fault.is_act() || fault.kind == Kind::start_by_hand;
    for (std::size_t i = known_kind->lasts ? 4 : 3; has_details && i < words.size(); ++i) {
        fault.details.push_back(words[i]);
    }
    if (!is_well_formed(fault)) {
        return mmm::Error{
            mmm::Errc::malformed_input, cat("\"", text, "\" has a wrong target or wrong details")};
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
        const auto choices = chance.percent(60) ? frequent_kinds : usual_kinds;
        const auto& kind = any_of_first(kinds, choices, chance);
        fault.kind = kind.kind;
        fault.target = any_of_first(targets, single_targets, chance).target;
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

std::vector<Fault> choose_unseen_changes(Chance& chance, Time first_at)
{
    // The agent learns of a change when it looks, so the other faults leave it some monitors.
    constexpr Time time_to_notice = 12 * second;
    constexpr std::array changes{Kind::slow_commit, Kind::skip_syncs, Kind::start_by_hand};
    const auto witness = chance.percent(60) ? Target::slave : Target::other_master;
    Fault change{first_at + 2 * second, any_of_first(changes, changes.size(), chance)};
    auto at = change.at + chance.between(0, second);
    if (change.kind == Kind::slow_commit) {
        change.lasts = chance.between(500, chance.percent(70) ? 4000 : 40000) * millisecond;
    } else {
        at += time_to_notice;
        change.lasts = chance.between(5, 40) * second;
        change.target =
            change.kind == Kind::start_by_hand || chance.percent(25) ? witness : Target::writer;
    }
    if (change.kind == Kind::start_by_hand && chance.percent(50)) {
        change.details = options_of(change.kind);
    }
    const auto visible_at = change.kind == Kind::slow_commit ? change.at + change.lasts : 0;
    auto faults = chance.percent(75) ? choose_narrow_failover(chance, at, witness, visible_at)
                                     : choose_faults(chance, at);
    if (chance.percent(25)) {
        faults.push_back(choose_faults(chance, at + chance.between(0, 20 * second)).front());
    }
    faults.push_back(change);
    std::ranges::stable_sort(faults, {}, &Fault::at);
    return faults;
}

std::vector<Fault> choose_faults_and_acts(Chance& chance, Time first_at, unsigned acts)
{
    auto faults = chance.percent(60) ? choose_risky_faults(chance, first_at)
                                     : choose_faults(chance, first_at);
    const auto last_at = faults.back().at;
    for (unsigned i = 0; i < acts; ++i) {
        auto act = choose_act(chance, first_at, last_at);
        // A full disk matters when the host has something to note.
        if (act.kind == Kind::fill_disk && chance.percent(70)) {
            act.at = first_at;
            act.lasts = (last_at - first_at) / second * second + chance.between(1, 20) * second;
            act.target = chance.percent(50) ? Target::writer : act.target;
            faults.push_back({first_at + second, Kind::move_writer});
        }
        faults.push_back(act);
    }
    if (chance.percent(15)) {
        faults.push_back(
            {last_at + chance.between(0, 40 * second), Kind::accept_loss, Target::all});
    }
    std::ranges::stable_sort(faults, {}, &Fault::at);
    return faults;
}

void let_happen(const Fault& fault)
{
    auto& now = world();
    if (fault.is_act()) {
        now.administrator.begin(fault, named(fault.kind).sentence);
        return;
    }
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
    case Kind::slow_commit:
        host.slow_commit = fault.lasts;
        break;
    case Kind::skip_syncs:
        skip_syncs(host.database, fault.lasts);
        break;
    case Kind::start_by_hand:
        start_by_hand(host, fault.lasts, !fault.details.empty());
        break;
    case Kind::switch_off:
    case Kind::restart_cluster:
    case Kind::delete_attributes:
    case Kind::remove_node:
    case Kind::reinstall:
    case Kind::rename_host:
    case Kind::rename_resource:
    case Kind::restore_cib:
    case Kind::empty_notes:
    case Kind::fill_disk:
    case Kind::delete_row:
    case Kind::set_back:
    case Kind::accept_loss:
    case Kind::expect_writer:
        break; // acts
    }
}

} // namespace simulation
