// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/world.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "ocf-agent/mysql/actions.h"
#include "tests/simulation/mond.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <utility>

namespace simulation {

using mmm::cat;

namespace {

World* current = nullptr;

constexpr Time longest_recovery = 180 * second;

} // namespace

World& world()
{
    return *current;
}

bool is_simulating()
{
    return current != nullptr;
}

namespace {

const mmm::ocf::Action& action_of_name(std::string_view name)
{
    return *std::ranges::find(mmm::mysql::agent().actions, name, &mmm::ocf::Action::name);
}

mmm::ocf::Outcome run_with_parameters(const mmm::ocf::Call& call)
{
    return action_of_name(call.environment.action)
        .run({call.environment, world().configuration.parameters, call.deadline});
}

} // namespace

World::World(std::uint64_t seed, Rules its_rules, bool tells_story)
    : rules(std::move(its_rules))
    , configuration(configuration_of(rules))
    , chance(seed)
    , scheduler(chance.next())
    , story(scheduler, tells_story)
    , attributes(scheduler, [this] { pacemaker.look_again(); })
    , pacemaker(scheduler)
    , clients(scheduler, chance.next())
{
    current = this;
    std::uint32_t number = 0;
    for (const auto* name : {"M1", "M2", "slave1"}) {
        ++number;
        hosts.push_back(
            std::make_unique<Host>(
                name, cat("10.0.0.", number), number, chance.next(), rules.server));
    }
}

void World::begin(std::uint64_t luck, const Rules& rules, bool tells_story)
{
    current = nullptr;
    current = new World(luck, rules, tells_story);
    std::vector<Host*> all;
    for (const auto& host : current->hosts) {
        all.push_back(host.get());
    }
    current->pacemaker.begin(all);
    current->clients.begin();
}

void World::run_until(Time end)
{
    while (judge.verdict().empty() && scheduler.now() < end) {
        scheduler.run_until(std::min(end, scheduler.now() + second));
        judge.look_at_leases();
    }
}

void World::change_luck(std::uint64_t luck)
{
    chance = Chance(luck);
    scheduler.change_luck(chance.next());
    clients.change_luck(chance.next());
    for (const auto& host : hosts) {
        host->luck = Chance(chance.next());
    }
}

void World::arrange(const std::vector<Fault>& faults)
{
    for (const auto& fault : faults) {
        if (fault.at >= scheduler.now()) {
            scheduler.after(fault.at - scheduler.now(), [fault] { let_happen(fault); });
        }
    }
}

/// True when a writer has been open for so long that hosts have come back, and the history has its
/// move.
bool World::runs_until_writer(Time limit)
{
    constexpr int open_for = 20;
    const auto deadline = scheduler.now() + limit;
    int open = 0;
    while (judge.verdict().empty() && open < open_for && (open > 0 || scheduler.now() < deadline)) {
        run_until(scheduler.now() + second);
        open = Judge::has_writer() && !administrator.is_busy() ? open + 1 : 0;
    }
    return open == open_for;
}

/// After an act the cluster may refuse, but a refusal that offers --accept-loss must yield to it.
void World::end_with_operator(Time limit)
{
    if (!runs_until_writer(limit) && judge.verdict().empty()) {
        if (judge.has_all_it_needs()) {
            judge.blame("there is no writer, though all hosts are there with their data");
        } else if (accept_loss(hosts_of(Target::all)) && !runs_until_writer(limit)) {
            judge.blame("there is no writer, though an operator has accepted the loss");
        }
    }
    if (judge.verdict().empty() && Judge::has_writer()) {
        judge.settle();
    }
}

void World::run(const std::vector<Fault>& faults)
{
    arrange(faults);
    Time last = 0;
    Time longest_statement = 0;
    Time all_statements = 0;
    for (const auto& fault : faults) {
        last = std::max(last, fault.at + fault.lasts);
        if (fault.kind == Fault::Kind::long_statement) {
            longest_statement = std::max(longest_statement, fault.lasts);
            all_statements += fault.lasts;
        }
    }
    run_until(last);
    // A master may have to wait until a slave has applied them, and then applies them itself. The
    // time of one has passed already.
    const auto deadline = last + longest_recovery + 2 * all_statements - longest_statement;
    if (rules.is_administered) {
        end_with_operator(deadline - last);
        return;
    }
    constexpr Time time_to_be_well = 10 * second;
    Time waits_until = 0;
    int well = 0;
    constexpr int well_for = 3;
    while (judge.verdict().empty() && well < well_for) {
        scheduler.run_until(scheduler.now() + second);
        judge.look_at_leases();
        const auto trouble = judge.why_not_well();
        well = trouble.empty() ? well + 1 : 0;
        if (trouble.empty() || scheduler.now() < deadline - time_to_be_well) {
            continue;
        }
        const bool is_over = scheduler.now() > deadline;
        if (judge.may_wait_for_operator()) {
            if (is_over) {
                return;
            }
            waits_until = scheduler.now() + time_to_be_well;
        } else if (is_over && scheduler.now() > waits_until) {
            judge.blame(cat("the cluster does not recover: ", trouble));
        }
    }
    if (judge.verdict().empty()) {
        judge.settle();
    }
}

Time World::delay(Time least, Time most)
{
    auto* process = scheduler.current();
    return delay(process != nullptr ? process->chance : chance, least, most);
}

Time World::delay(Chance& luck, Time least, Time most)
{
    constexpr int seldom = 2;
    constexpr Time much = 20;
    const auto usual = luck.between(least, most);
    return luck.percent(seldom) ? usual * luck.between(2, much) : usual;
}

void World::started(Process& process, std::function<void()> doom)
{
    if (process.host == doomed.host && process.name == doomed.program) {
        process.doomed_wait = doomed.wait;
        process.doom = std::move(doom);
        doomed = {};
    }
}

Host& World::here() const
{
    return *scheduler.current()->host;
}

Host* World::host_at(std::string_view address) const
{
    const auto found =
        std::ranges::find_if(hosts, [&](const auto& host) { return host->address == address; });
    return found == hosts.end() ? nullptr : found->get();
}

bool World::reaches(const Host& from, const Host& to) const
{
    return from.powered && to.powered && (&from == &to || (from.connected && to.connected));
}

bool World::has_lease_run_out(const Host& host) const
{
    return !rules.are_leases_flushed && host.answers_until &&
           *host.answers_until <= scheduler.now();
}

bool World::reaches_server(const Host& from, const Host& to) const
{
    return reaches(from, to) &&
           (&from == &to ||
            (!has_lease_run_out(from) && !has_lease_run_out(to) &&
             !mmm::contains(to.keeps_out, from.address) &&
             (rules.are_leases_flushed || !mmm::contains(from.keeps_out, to.address))));
}

int World::perform(const std::string& action, const MetaVariables& variables)
{
    auto changed = action_of_name(action);
    changed.run = run_with_parameters;
    const auto outcome = mmm::ocf::perform({}, changed, SentVariables{variables});
    if (action == "promote") {
        if (outcome.code == mmm::ocf::ExitCode::success) {
            judge.promoted(here());
        }
        // A replica can follow before the controller hears of this end, as seen in the lab.
        scheduler.wait(delay(millisecond, 30 * millisecond));
    }
    outline.ended(here(), action, outcome.reason.value_or(""));
    if (story.is_told() && (action != "monitor" && action != "notify")) {
        story.tell(
            here().name,
            cat(action,
                ": exit code ",
                static_cast<int>(outcome.code),
                outcome.reason ? ", " : "",
                outcome.reason.value_or("")));
    } else if (story.is_told() && outcome.reason) {
        story.tell(here().name, cat(action, ": ", *outcome.reason));
    }
    return static_cast<int>(outcome.code);
}

void World::power_off(Host& host)
{
    if (!host.powered) {
        return;
    }
    host.powered = false;
    scheduler.kill_all_on(host);
    host.mond.reset();
    host.database.lose_power();
    host.locks.clear();
    host.agent_state.reset();
    std::erase_if(host.files, [](const auto& file) { return file.first.starts_with("/run/"); });
    for (auto& [path, file] : host.files) {
        // The kernel may have had no time to write it.
        const bool is_young = scheduler.now() - file.written < 5 * second;
        if (!file.is_durable && is_young && chance.percent(50)) {
            file.values = file.on_disk;
        }
    }
    network_changed();
    pacemaker.notice(host);
    boot_soon(host);
}

void World::boot_soon(Host& host)
{
    scheduler.after(chance.between(5 * second, 15 * second), [this, &host] { power_on(host); });
}

void World::lose(Host& host)
{
    if (std::ranges::none_of(hosts, [](const auto& other) { return other->is_lost; })) {
        host.is_lost = true;
    }
    power_off(host);
}

void World::power_on(Host& host)
{
    if (host.is_lost || host.is_being_serviced || host.powered) {
        return;
    }
    if (scheduler.now() < host.off_until) {
        scheduler.after(host.off_until - scheduler.now(), [this, &host] { power_on(host); });
        return;
    }
    host.powered = true;
    host.runs_cluster = true;
    host.frozen_until = 0;
    host.holds_clients_until = 0;
    host.answers_until.reset();
    host.keeps_out.clear();
    host.is_fenced = false;
    host.booted_at = scheduler.now();
    ++host.boot;
    story.tell(host.name, "boots");
    network_changed();
    pacemaker.notice(host);
}

void World::cut_network(Host& host, Time lasts)
{
    host.connected = false;
    network_changed();
    pacemaker.notice(host);
    scheduler.after(lasts, [this, &host] {
        host.connected = true;
        story.tell(host.name, "has its network again");
        network_changed();
        pacemaker.notice(host);
    });
}

void World::configuration_changed() const
{
    for (const auto& host : hosts) {
        if (host->mond) {
            host->mond->configuration_changed();
        }
    }
}

void World::network_changed()
{
    for (const auto& source : hosts) {
        for (const auto& replica : hosts) {
            replica->database.replica.source_has_more(source->database);
        }
    }
}

Time World::next_statement_takes()
{
    return std::exchange(statement_takes, 0);
}

void World::give_up(std::string_view why) const
{
    std::fprintf(stderr, "%s\n", std::string(why).c_str());
    for (const auto& line : story.lines()) {
        std::fprintf(stderr, "%s\n", line.to_text().c_str());
    }
    std::abort();
}

} // namespace simulation
