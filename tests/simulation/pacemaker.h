// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A simulated Pacemaker with Corosync and fencing devices: who belongs to the cluster, what its
// scheduler wants of the database's instances, and transitions in the order in which the real one
// has them (Pacemaker Explained, "Clone Resource Agent Requirements", "Notifications").
#pragma once

#include "lib/model/cluster/cluster_view.h"
#include "tests/simulation/scheduler.h"

#include <chrono>
#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace simulation {

struct Host;

/// A variable OCF_RESKEY_CRM_meta_..., without this beginning of its name.
struct MetaVariable {
    std::string_view name;
    std::string value;

    bool operator==(const MetaVariable&) const = default;
};

using MetaVariables = std::vector<MetaVariable>;

class Pacemaker {
public:
    explicit Pacemaker(Scheduler& scheduler)
        : scheduler_(scheduler)
    {
    }

    /// With all nodes.
    void begin(const std::vector<Host*>& hosts);

    // What the world tells it

    /// The host does not answer any more, or does again.
    void notice(Host& host);
    /// Something that the scheduler looks at has changed: a transition under way is broken off.
    void look_again();
    /// mmm_mond tells that the server of this host is gone.
    void server_failed(const Host& host);
    /// SIGKILL to whatever action runs there.
    void kill_action(const Host& host);
    /// An operator wants the writer there.
    void move_writer(const std::string& host);
    /// An operator does not want the host to run anything for so long.
    void stand_by(const Host& host, Time lasts);
    /// "pcs cluster stop": the host leaves once it runs nothing, and nobody fences it. For a
    /// program, which waits until then. False when the host is no member, or is leaving already.
    bool stop_cluster_on(Host& host);
    /// "pcs cluster start"
    void start_cluster_on(Host& host);
    /// target-role=Stopped, or not.
    void set_disabled(bool is_disabled);
    /// "crm_node --remove" of a host that is off: nobody fences it any more.
    void forget_node(const Host& host);

    // What the tools and clients see

    [[nodiscard]] bool is_member(const Host& host) const;
    [[nodiscard]] bool has_quorum(const Host& host) const;

    [[nodiscard]] bool hears_all_members() const;
    /// It is fenced.
    [[nodiscard]] bool is_down(const Host& host) const;
    /// The node's state and its instance's last action, as cibadmin prints them.
    [[nodiscard]] std::string history_of(const Host& host) const;
    [[nodiscard]] bool has_stopped_all() const;
    /// Nodes and instances, as crm_mon shows them.
    [[nodiscard]] mmm::model::ClusterStatus status() const;

    /// None during an election.
    [[nodiscard]] const Host* coordinator() const { return coordinator_; }

    [[nodiscard]] bool is_idle() const { return !works_ && !changed_; }

    /// Where the writer's address is; none while it is nowhere.
    [[nodiscard]] Host* writers_address() const { return address_; }

    /// The agent has told that the server of this host takes writes.
    void server_opened(Host& host);

    [[nodiscard]] Host* promoted() const;

private:
    enum class Role { unknown, stopped, started, promoted };

    struct Order {
        Host* host = nullptr;
        std::string action;
        MetaVariables variables = {};
        std::chrono::seconds timeout{120};
    };

    using Done = std::function<void(int code)>;

    /// One instance with the executor of its node, which does one thing at a time.
    struct Instance {
        Host* host = nullptr;
        Role role = Role::unknown;
        bool is_member = false;
        bool is_unclean = false; ///< it was lost, and may still be doing something
        bool is_leaving = false; ///< its Pacemaker was told to stop
        bool has_failed = false;
        Time banned_until = 0;
        Time stands_by_until = 0;
        bool needs_monitor = false; ///< nobody looks after its role yet
        unsigned monitors = 0;      ///< counts the roles that it had: older monitors are cancelled
        bool is_busy = false;
        unsigned joined = 0;      ///< counts what was noticed of its host
        unsigned member_boot = 1; ///< in which it joined
        unsigned lost_boot = 0;   ///< in which it was lost: it comes back with another one
        std::deque<std::pair<Order, Done>> orders;
        Done running;
        int process = 0; ///< number of the action's
    };

    using Instances = std::vector<Instance*>;

    struct Transition {
        Instances fence, probe, demote, stop, start, promote, monitor;
        MetaVariables lists;

        [[nodiscard]] bool empty() const;
    };

    void control();
    Transition plan();
    void add_lists(Transition& transition) const;
    [[nodiscard]] bool may_run(const Instance& instance) const;
    [[nodiscard]] bool is_quorate() const;
    Instance* best_writer(const Instances& stopping);
    [[nodiscard]] int score_of(const Instance& instance) const;

    void carry_out(Transition& transition);
    bool
    phase(std::string_view operation, const Instances& instances, const Transition& transition);
    void notify(std::string_view type, std::string_view operation, const Transition& transition);
    void fence(Instance& instance);
    void place_address();
    void after_operation(Instance& instance, std::string_view operation, int code);

    std::vector<int> run_all(const std::vector<Order>& orders);
    void execute(Order order, Done done);
    void run_next(Instance& instance);
    void run(Instance& instance, Order order);
    void end_action(Instance& instance, int code);
    void begin_monitors(const Instances& instances, const Transition& transition);
    void monitor_after(Instance& instance, unsigned number, Time delay);
    void judge_monitor(Instance& instance, int code);
    void fail(Instance& instance);
    void form_membership();
    void lose(Instance& instance);
    void join(Instance& instance);
    void elect_after(Time delay);
    void elect();
    Instance& instance_of(const Host& host);
    [[nodiscard]] const Instance& instance_of(const Host& host) const;

    Scheduler& scheduler_;
    std::deque<Instance> instances_;
    bool changed_ = true;
    bool works_ = false;
    bool is_disabled_ = false;
    std::function<void()> wake_;
    Host* address_ = nullptr;
    std::string wanted_writer_;
    const Host* coordinator_ = nullptr;
    int elections_ = 0;   ///< counts them
    int planned_in_ = 0;  ///< the election whose winner has planned the transition
    int memberships_ = 0; ///< counts how often one was begun to be formed without somebody
};

} // namespace simulation
