// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One history: a cluster, its clients, and what happens to them. The functions that stand in the
// place of the operating system and of the database's client library find it here.
#pragma once

#include "tests/simulation/administrator.h"
#include "tests/simulation/attributes.h"
#include "tests/simulation/chance.h"
#include "tests/simulation/clients.h"
#include "tests/simulation/configuration.h"
#include "tests/simulation/faults.h"
#include "tests/simulation/host.h"
#include "tests/simulation/judge.h"
#include "tests/simulation/leases.h"
#include "tests/simulation/outline.h"
#include "tests/simulation/pacemaker.h"
#include "tests/simulation/rules.h"
#include "tests/simulation/scheduler.h"
#include "tests/simulation/stored_values.h"
#include "tests/simulation/story.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace simulation {

class World {
public:
    /// Makes the one of world(), whose hosts have just booted. It ends with its memory (memory.h).
    static void begin(std::uint64_t luck, const Rules& rules, bool tells_story);

    World(const World&) = delete;
    World& operator=(const World&) = delete;
    World(World&&) = delete;
    World& operator=(World&&) = delete;
    ~World() = delete;

    /// Or until the judge has a verdict.
    void run_until(Time end);

    /// For all that has not been decided yet.
    void change_luck(std::uint64_t luck);

    /// Those whose time has not passed will happen.
    void arrange(const std::vector<Fault>& faults);

    /// Lets the faults happen, and looks whether all is well afterwards.
    void run(const std::vector<Fault>& faults);

    Rules rules;
    Configuration configuration;
    Chance chance;
    Scheduler scheduler;
    Story story;
    std::vector<std::unique_ptr<Host>> hosts;
    Attributes attributes;
    Pacemaker pacemaker;
    Clients clients;
    Judge judge;
    Outline outline;
    Administrator administrator;
    EarlierValues earlier_values;
    std::vector<std::weak_ptr<Listener>> listeners;

    /// The whole name of one of the resource's attributes.
    [[nodiscard]] std::string attribute(mmm::model::Stored what) const
    {
        return mmm::model::attribute_name(what, rules.resource);
    }

    /// Each mmm_mond hears of it.
    void configuration_changed() const;

    /// How long something takes that as a rule takes so long; now and then much longer.
    Time delay(Time least, Time most);
    static Time delay(Chance& luck, Time least, Time most);

    int next_pid() { return ++last_pid_; }

    /// The host on which the program runs that asks.
    [[nodiscard]] Host& here() const;
    [[nodiscard]] Host* host_at(std::string_view address) const;
    [[nodiscard]] bool reaches(const Host& from, const Host& to) const;

    /// The same for the hosts' servers, which their kernels may cut off.
    [[nodiscard]] bool reaches_server(const Host& from, const Host& to) const;
    [[nodiscard]] bool has_lease_run_out(const Host& host) const;
    /// Connections find out by themselves.
    void network_changed();

    [[nodiscard]] bool only_votes(const Host& host) const
    {
        return rules.is_pair && &host == hosts.back().get();
    }

    /// Runs an action of the agent; gives its exit code.
    int perform(const std::string& action, const MetaVariables& variables);

    void power_off(Host& host);
    void boot_soon(Host& host);
    /// For good, unless another one is lost already.
    void lose(Host& host);
    void cut_network(Host& host, Time lasts);

    /// A program that is to be killed with one of its waits, when it is started next.
    struct Doomed {
        const Host* host = nullptr;
        std::string program;
        int wait = 0;
    };

    Doomed doomed;
    /// `doom` kills it, and tells whoever waits for it.
    void started(Process& process, std::function<void()> doom);

    /// How many faults a host has met that may cost it what it had, or keep it from telling.
    int blows = 0;

    int opened_files = 0;
    unsigned changed_states = 0; ///< how often an agent has changed its own

    /// The next write of a client takes so long on replicas.
    Time statement_takes = 0;
    Time next_statement_takes();

    /// The simulation does not know what it is asked: a fault of its own.
    [[noreturn]] void give_up(std::string_view why) const;

private:
    World(std::uint64_t seed, Rules its_rules, bool tells_story);

    bool runs_until_writer(Time limit);
    void end_with_operator(Time limit);
    void power_on(Host& host);

    int last_pid_ = 1000;
};

/// That of the history that runs now.
World& world();
bool is_simulating();

} // namespace simulation
