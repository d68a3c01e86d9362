// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/pacemaker.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "ocf-agent/mysql/actions.h"
#include "tests/simulation/mond.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace simulation {

using mmm::cat;

namespace {

constexpr int succeeded = 0;
constexpr int not_running = 7;
constexpr int runs_promoted = 8;
constexpr int degraded = 190;
constexpr int degraded_promoted = 191;
constexpr int timed_out = -1;
constexpr int lost = -2;
constexpr int killed = -3;
constexpr int unsent = -4; // the coordinator was lost first

constexpr Time failure_timeout = 5 * second;     // of docs/manual-setup.md, as the intervals
constexpr Time latest_look = 1500 * millisecond; // after that: its clock counts whole seconds
constexpr Time dc_deadtime = 20 * second;        // Pacemaker's default
constexpr Time patience_with_move = 60 * second; // of mmm_control
constexpr Time next_message = 50 * millisecond;  // looks so often whether one arrives
constexpr Time watchdog_timeout = 10 * second;
constexpr Time promoted_interval = 2 * second;
constexpr Time unpromoted_interval = 3 * second;
constexpr std::chrono::seconds monitor_timeout{20};
constexpr std::chrono::seconds notify_timeout{60};

std::string names(const auto& instances)
{
    std::string text;
    for (const auto* instance : instances) {
        text += cat(text.empty() ? "" : " ", instance->host->name);
    }
    return text.empty() ? " " : text; // as Pacemaker writes a list without nodes
}

bool answers(const Host& host)
{
    return host.powered && host.connected && host.runs_cluster;
}

bool contains(const auto& instances, const auto& instance)
{
    return std::ranges::find(instances, &instance) != instances.end();
}

} // namespace

void Pacemaker::begin(const std::vector<Host*>& hosts)
{
    for (auto* host : hosts) {
        auto& instance = instances_.emplace_back();
        instance.host = host;
        instance.is_member = true;
    }
    elect();
    scheduler_.start("pacemaker", nullptr, [this] { control(); });
}

Pacemaker::Instance& Pacemaker::instance_of(const Host& host)
{
    return *std::ranges::find(instances_, &host, &Instance::host);
}

const Pacemaker::Instance& Pacemaker::instance_of(const Host& host) const
{
    return *std::ranges::find(instances_, &host, &Instance::host);
}

bool Pacemaker::is_member(const Host& host) const
{
    return instance_of(host).is_member;
}

bool Pacemaker::has_quorum(const Host& host) const
{
    return is_member(host) && is_quorate();
}

Host* Pacemaker::promoted() const
{
    const auto found = std::ranges::find(instances_, Role::promoted, &Instance::role);
    return found == instances_.end() ? nullptr : found->host;
}

void Pacemaker::look_again()
{
    changed_ = true;
    if (auto wake = std::exchange(wake_, nullptr)) {
        wake();
    }
}

void Pacemaker::move_writer(const std::string& host)
{
    wanted_writer_ = host;
    scheduler_.after(patience_with_move, [this, host] {
        if (wanted_writer_ == host) {
            wanted_writer_.clear();
            look_again();
        }
    });
    look_again();
}

void Pacemaker::stand_by(const Host& host, Time lasts)
{
    instance_of(host).stands_by_until = scheduler_.now() + lasts;
    scheduler_.after(lasts, [this] { look_again(); });
    look_again();
}

bool Pacemaker::stop_cluster_on(Host& host)
{
    auto& instance = instance_of(host);
    const auto takes_part = [&] {
        return instance.is_member && instance.member_boot == host.boot && host.runs_cluster;
    };
    if (!takes_part() || std::exchange(instance.is_leaving, true)) {
        return false;
    }
    look_again();
    while (takes_part() && (instance.role != Role::stopped || !is_idle() || !hears_all_members())) {
        scheduler_.wait(next_message);
    }
    if (!takes_part()) {
        return false;
    }
    host.runs_cluster = false;
    lose(instance);
    instance.is_unclean = false;
    instance.lost_boot = 0;
    return true;
}

void Pacemaker::start_cluster_on(Host& host)
{
    host.runs_cluster = true;
    notice(host);
}

void Pacemaker::set_disabled(bool is_disabled)
{
    is_disabled_ = is_disabled;
    look_again();
}

void Pacemaker::forget_node(const Host& host)
{
    auto& instance = instance_of(host);
    instance.is_unclean = instance.has_failed = false;
    instance.role = Role::stopped;
    look_again();
}

bool Pacemaker::is_down(const Host& host) const
{
    return !is_member(host) && !instance_of(host).is_unclean;
}

std::string Pacemaker::history_of(const Host& host) const
{
    const auto role = instance_of(host).role;
    const auto state =
        cat(R"(<node_state crmd=")",
            is_member(host) ? "online" : "offline",
            is_down(host) ? R"(" join="down" expected="down"/>)" : R"(" expected="member"/>)");
    if (role == Role::unknown || is_down(host)) {
        return state;
    }
    // No simulated resource is reloaded, so a start proves as much as a demotion.
    return cat(
        state,
        "\n<lrm_rsc_op operation=\"",
        role == Role::stopped ? "stop" : (role == Role::started ? "demote" : "promote"),
        R"(" rc-code="0" op-status="0"/>)");
}

bool Pacemaker::has_stopped_all() const
{
    return is_idle() && std::ranges::all_of(instances_, [](const Instance& instance) {
               return instance.host->database.pid() == 0 &&
                      (!instance.is_member || instance.role == Role::stopped);
           });
}

mmm::model::ClusterStatus Pacemaker::status() const
{
    using mmm::model::InstanceRole;
    mmm::model::ClusterStatus status;
    for (const auto& instance : instances_) {
        auto& node = status.nodes.emplace_back();
        node.name = instance.host->name;
        node.online = instance.is_member;
        node.unclean = instance.is_unclean;
        node.id = node_id(*instance.host);
        node.is_expected = instance.role != Role::unknown;
        if (instance.role == Role::started || instance.role == Role::promoted ||
            (instance.is_busy && !is_down(*instance.host))) {
            auto& active = status.instances.emplace_back();
            active.id = world().rules.resource;
            active.role =
                instance.role == Role::promoted ? InstanceRole::promoted : InstanceRole::unpromoted;
            active.nodes = {node.name};
        }
    }
    return status;
}

// Who belongs to the cluster

void Pacemaker::notice(Host& host)
{
    auto& instance = instance_of(host);
    const auto serial = ++instance.joined;
    if (!host.powered && address_ == &host) {
        address_ = nullptr;
    }
    if (!answers(host)) {
        form_membership();
        return;
    }
    // A host that boots starts Pacemaker first.
    const auto takes = world().chance.between(2 * second, 5 * second);
    scheduler_.after(takes, [this, &instance, serial] {
        if (serial == instance.joined && !instance.is_member &&
            instance.lost_boot != instance.host->boot) {
            join(instance);
        }
    });
}

/// Corosync waits a second for its token, and 1.2 for consensus. Who is lost meanwhile makes it
/// begin anew, and then all are lost at once: seen in real/power-off-writer-and-slave.
void Pacemaker::form_membership()
{
    const auto takes = world().chance.between(2200 * millisecond, 3400 * millisecond);
    scheduler_.after(takes, [this, number = ++memberships_] {
        if (number != memberships_) {
            return;
        }
        for (auto& instance : instances_) {
            const bool has_rebooted = instance.member_boot != instance.host->boot;
            if (instance.is_member && (has_rebooted || !answers(*instance.host))) {
                lose(instance);
                if (has_rebooted) {
                    notice(*instance.host);
                }
            }
        }
    });
}

/// Else no message arrives, from nobody to nobody, until there is a new membership.
bool Pacemaker::hears_all_members() const
{
    return std::ranges::none_of(instances_, [](const Instance& instance) {
        return instance.is_member && !answers(*instance.host);
    });
}

void Pacemaker::lose(Instance& instance)
{
    world().story.tell("cluster", cat(instance.host->name, " does not answer any more"));
    instance.is_member = false;
    instance.is_unclean = true;
    instance.lost_boot = instance.member_boot;
    ++instance.monitors;
    world().attributes.forget(instance.host->name);
    for (const auto& other : instances_) {
        if (other.is_member && other.host->mond) {
            other.host->mond->neighbour_changed(*instance.host, true);
        }
    }
    if (!is_quorate()) {
        world().judge.lost_quorum();
    }
    if (coordinator_ == instance.host) {
        elect_after(world().delay(20 * millisecond, 300 * millisecond));
    }
    for (auto& [order, done] : std::exchange(instance.orders, {})) {
        done(lost);
    }
    if (auto done = std::exchange(instance.running, nullptr)) {
        done(lost);
    }
    // Where nobody can fence it, its watchdog does.
    const auto reset_after =
        std::max(watchdog_timeout, instance.host->unfenced_until - scheduler_.now());
    scheduler_.after(reset_after, [&instance, boot = instance.host->boot] {
        if (instance.is_unclean && instance.host->boot == boot) {
            world().power_off(*instance.host);
        }
    });
    look_again();
}

void Pacemaker::join(Instance& instance)
{
    world().story.tell("cluster", cat(instance.host->name, " is back"));
    if (std::ranges::none_of(instances_, &Instance::is_member)) {
        // It waits so long for a coordinator before it elects one (real/power-off-all).
        elect_after(dc_deadtime);
    }
    instance.is_member = true;
    instance.member_boot = instance.host->boot;
    instance.is_unclean = false; // it has lost its power meanwhile
    instance.is_leaving = false;
    instance.role = Role::unknown;
    instance.has_failed = false;
    instance.is_busy = false;
    look_again();
}

/// The transition of the last coordinator ends with it: the next one plans anew.
void Pacemaker::elect_after(Time delay)
{
    coordinator_ = nullptr;
    scheduler_.after(delay, [this, number = ++elections_] {
        if (number == elections_) {
            elect();
        }
    });
}

void Pacemaker::elect()
{
    std::vector<const Host*> members;
    for (const auto& instance : instances_) {
        if (instance.is_member) {
            members.push_back(instance.host);
        }
    }
    if (members.empty()) {
        return;
    }
    coordinator_ = *(members.begin() + world().chance.between(0, std::ssize(members) - 1));
    world().story.tell("cluster", cat(coordinator_->name, " is the coordinator"));
    look_again();
}

bool Pacemaker::is_quorate() const
{
    // pcs sets two_node when it removes the third one.
    const bool has_two_nodes = std::ranges::any_of(world().hosts, &Host::is_removed);
    return std::ranges::count(instances_, true, &Instance::is_member) >= (has_two_nodes ? 1 : 2);
}

// What it wants

bool Pacemaker::Transition::empty() const
{
    return fence.empty() && probe.empty() && demote.empty() && stop.empty() && start.empty() &&
           promote.empty() && monitor.empty();
}

bool Pacemaker::may_run(const Instance& instance) const
{
    const auto allowed_from = std::max(instance.banned_until, instance.stands_by_until);
    return !is_disabled_ && is_quorate() && instance.is_member && !instance.is_leaving &&
           allowed_from <= scheduler_.now() && !world().only_votes(*instance.host);
}

int Pacemaker::score_of(const Instance& instance) const
{
    constexpr int none = -1;
    const auto score =
        world().attributes.in_status(instance.host->name, "master-" + world().rules.resource);
    return mmm::parse_number<int>(score).value_or(none);
}

Pacemaker::Instance* Pacemaker::best_writer(const Instances& stopping)
{
    Instance* best = nullptr;
    const auto worth = [this](const Instance& instance) {
        const bool is_wanted = instance.host->name == wanted_writer_;
        return std::tuple(is_wanted, score_of(instance), instance.role == Role::promoted);
    };
    for (auto& instance : instances_) {
        const bool runs = instance.role == Role::started || instance.role == Role::promoted;
        // One whose stop has failed is not touched before its host is fenced, which takes quorum.
        if (runs && !instance.is_unclean && !contains(stopping, instance) &&
            score_of(instance) >= 0 && (best == nullptr || worth(instance) > worth(*best))) {
            best = &instance;
        }
    }
    return best;
}

Pacemaker::Transition Pacemaker::plan()
{
    Transition next;
    if (coordinator_ == nullptr) {
        return next;
    }
    for (auto& instance : instances_) {
        const bool runs = instance.role == Role::started || instance.role == Role::promoted;
        if (instance.is_unclean) {
            if (is_quorate()) {
                next.fence.push_back(&instance);
            }
            if (runs && is_quorate()) {
                next.stop.push_back(&instance);
            }
        } else if (instance.is_member && instance.role == Role::unknown) {
            next.probe.push_back(&instance);
        } else if (runs && (instance.has_failed || !may_run(instance))) {
            next.stop.push_back(&instance);
        } else if (instance.role == Role::stopped && may_run(instance)) {
            next.start.push_back(&instance);
        }
    }
    if (!next.probe.empty()) {
        next.start.clear(); // nothing is started before all states are known
    }
    auto* writer = best_writer(next.stop);
    for (auto& instance : instances_) {
        const bool is_there = instance.is_member || contains(next.stop, instance);
        if (instance.role == Role::promoted && &instance != writer && is_there) {
            next.demote.push_back(&instance);
        }
    }
    if (writer != nullptr && writer->role != Role::promoted && next.probe.empty()) {
        next.promote.push_back(writer);
    }
    for (auto& instance : instances_) {
        const bool runs = instance.role == Role::started || instance.role == Role::promoted;
        if (runs && instance.needs_monitor && instance.is_member &&
            !contains(next.demote, instance) && !contains(next.stop, instance) &&
            !contains(next.promote, instance)) {
            next.monitor.push_back(&instance);
        }
    }
    if (!next.empty()) {
        add_lists(next);
    }
    return next;
}

/// OCF_RESKEY_CRM_meta_notify_*: everything as it was before the transition.
void Pacemaker::add_lists(Transition& transition) const
{
    std::vector<const Instance*> all;
    std::vector<const Instance*> active;
    std::vector<const Instance*> promoted;
    std::vector<const Instance*> unpromoted;
    for (const auto& instance : instances_) {
        if (instance.host->is_removed) {
            continue;
        }
        all.push_back(&instance);
        if (instance.role == Role::promoted) {
            promoted.push_back(&instance);
        } else if (instance.role == Role::started) {
            unpromoted.push_back(&instance);
        }
        if (instance.role == Role::promoted || instance.role == Role::started) {
            active.push_back(&instance);
        }
    }
    auto& lists = transition.lists;
    const auto add = [&](std::string_view list, const auto& instances) {
        lists.push_back({list, names(instances)});
    };
    add("notify_all_uname", all);
    add("notify_active_uname", active);
    add("notify_promoted_uname", promoted);
    add("notify_unpromoted_uname", unpromoted);
    add("notify_demote_uname", transition.demote);
    add("notify_stop_uname", transition.stop);
    add("notify_start_uname", transition.start);
    add("notify_promote_uname", transition.promote);
}

// What it does

void Pacemaker::control()
{
    for (;;) {
        if (!std::exchange(changed_, false)) {
            place_address();
            if (changed_) {
                continue; // while the address started
            }
            works_ = false;
            scheduler_.wait_for([this](auto wake) { wake_ = std::move(wake); });
            continue;
        }
        works_ = true;
        scheduler_.wait(world().delay(20 * millisecond, 100 * millisecond)); // it computes
        auto next = plan();
        if (!next.empty()) {
            changed_ = false;
            planned_in_ = elections_;
            carry_out(next);
            changed_ = true; // until nothing is left to do
        }
    }
}

/// The writer's address comes up with the server. Clusters of older versions have a constraint by
/// which it waits for the notifications.
void Pacemaker::server_opened(Host& host)
{
    // A monitor, too, tells of an opening, when the recorder was killed: that is no new one.
    const auto* action = scheduler_.find(instance_of(host).process);
    if (action != nullptr && action->name == "promote") {
        world().judge.promoted(host);
    }
    if (address_ == nullptr && !host.database.read_only && world().chance.percent(50)) {
        address_ = &host;
    }
}

/// The resource writer, colocated with the promoted instance, if it did not come up with that.
void Pacemaker::place_address()
{
    auto* writer = coordinator_ != nullptr ? promoted() : nullptr;
    const auto can_start_it = [](const Instance& instance) {
        return instance.host->powered && instance.host->runs_cluster && instance.is_member &&
               instance.member_boot == instance.host->boot && !instance.has_failed;
    };
    if (writer != nullptr && writer != address_ && can_start_it(instance_of(*writer))) {
        scheduler_.wait(world().delay(30 * millisecond, 150 * millisecond));
        address_ = promoted();
    }
    // mmm_control takes its constraint back when the score keeps the writer there.
    const auto* moved = writer != nullptr && writer->name == wanted_writer_ ? writer : nullptr;
    if (moved != nullptr && std::ranges::all_of(instances_, [&](const Instance& other) {
            return score_of(other) <= score_of(instance_of(*moved));
        })) {
        wanted_writer_.clear();
    }
}

void Pacemaker::carry_out(Transition& transition)
{
    for (auto* instance : transition.fence) {
        fence(*instance);
    }
    if (!transition.probe.empty()) {
        std::vector<Order> probes;
        for (const auto* instance : transition.probe) {
            probes.push_back(
                {.host = instance->host, .action = "monitor", .timeout = monitor_timeout});
        }
        const auto codes = run_all(probes);
        for (std::size_t i = 0; i < codes.size(); ++i) {
            auto& instance = *transition.probe[i];
            instance.role = codes[i] == not_running     ? Role::stopped
                            : codes[i] == runs_promoted ? Role::promoted
                                                        : Role::started;
            instance.needs_monitor = instance.role != Role::stopped;
        }
    }
    begin_monitors(transition.monitor, transition);
    if (phase("demote", transition.demote, transition) &&
        phase("stop", transition.stop, transition) &&
        phase("start", transition.start, transition)) {
        phase("promote", transition.promote, transition);
    }
}

/// One kind of operation on all instances that need it, between its notifications. False when
/// something has changed: then the rest is planned anew.
bool Pacemaker::phase(
    std::string_view operation, const Instances& instances, const Transition& transition)
{
    if (instances.empty()) {
        return !changed_;
    }
    if (changed_) {
        return false;
    }
    notify("pre", operation, transition);
    if (changed_) {
        return false;
    }
    std::vector<Order> orders;
    for (auto* instance : instances) {
        if (operation == "demote") {
            world().judge.demoted(*instance->host);
        }
        ++instance->monitors;
        instance->needs_monitor = false;
        orders.push_back(
            {.host = instance->host,
             .action = std::string(operation),
             .variables = transition.lists});
    }
    const auto codes = run_all(orders);
    for (std::size_t i = 0; i < codes.size(); ++i) {
        after_operation(*instances[i], operation, codes[i]);
    }
    // Also when the operation has failed, and when the transition is broken off (priority INFINITY
    // in lib/pengine/pe_notif.c). Only a coordinator that is lost takes them along.
    if (planned_in_ == elections_) {
        notify("post", operation, transition);
    }
    if (!changed_) {
        begin_monitors(instances, transition);
    }
    return !changed_;
}

void Pacemaker::after_operation(Instance& instance, std::string_view operation, int code)
{
    if (code == unsent) {
        instance.needs_monitor = instance.role != Role::stopped;
        return;
    }
    if (code == lost) {
        if (instance.is_unclean || !instance.is_member) {
            return;
        }
        // It was fenced: what was to be done there has come with that.
        instance.role = Role::stopped;
        return;
    }
    if (code != succeeded) {
        world().story.tell("cluster", cat(operation, " has failed on ", instance.host->name));
        if (operation == "stop") {
            instance.is_unclean = true; // only fencing is sure now
        } else if (operation == "promote") {
            instance.role = Role::promoted;
            if (code != killed) {
                world().judge.refused(*instance.host);
            }
        } else {
            // Also after a demotion: nobody closes the server before it is stopped, and its address
            // stays as long (real/kill-the-agent-while-it-demotes).
            instance.role = Role::started;
        }
        fail(instance);
        return;
    }
    instance.role = operation == "promote" ? Role::promoted
                    : operation == "stop"  ? Role::stopped
                                           : Role::started;
    if (operation == "demote" && address_ == instance.host) {
        address_ = nullptr;
    }
    if (operation == "stop") {
        instance.has_failed = false;
    } else {
        instance.needs_monitor = true;
    }
}

void Pacemaker::notify(
    std::string_view type, std::string_view operation, const Transition& transition)
{
    std::vector<Order> orders;
    for (const auto& instance : instances_) {
        if (!instance.is_member ||
            (instance.role != Role::started && instance.role != Role::promoted)) {
            continue;
        }
        Order order{
            .host = instance.host,
            .action = "notify",
            .variables = transition.lists,
            .timeout = notify_timeout};
        order.variables.push_back({"notify_type", std::string(type)});
        order.variables.push_back({"notify_operation", std::string(operation)});
        orders.push_back(std::move(order));
    }
    static_cast<void>(run_all(orders));
}

void Pacemaker::fence(Instance& instance)
{
    auto& host = *instance.host;
    const bool is_by_lease = world().rules.fences_by_lease && !instance.is_member &&
                             coordinator_ != nullptr &&
                             try_lease(*instance_of(*coordinator_).host, host);
    if (!is_by_lease) {
        const auto device_is_away = std::max<Time>(host.unfenced_until - scheduler_.now(), 0);
        scheduler_.wait(device_is_away + world().delay(500 * millisecond, 3 * second));
    }
    if (!instance.is_unclean) {
        return; // it has come back by itself
    }
    world().story.tell("cluster", cat(host.name, " is fenced", is_by_lease ? " by its lease" : ""));
    world().outline.fenced(host);
    if (is_by_lease) {
        host.is_fenced = host.powered && host.boot == instance.lost_boot;
        scheduler_.after(
            world().chance.between(second, 30 * second), [&host, boot = instance.lost_boot] {
                if (host.boot == boot) {
                    world().power_off(host); // a simulated node returns only by a boot
                }
            });
    } else {
        world().power_off(host);
    }
    instance.is_unclean = false;
    instance.role = Role::stopped;
    instance.has_failed = false;
}

// Executing

std::vector<int> Pacemaker::run_all(const std::vector<Order>& orders)
{
    const auto codes = std::make_shared<std::vector<int>>(orders.size(), lost);
    if (orders.empty()) {
        return *codes;
    }
    scheduler_.wait_for([&](const std::function<void()>& wake) {
        const auto left = std::make_shared<std::size_t>(orders.size());
        for (std::size_t i = 0; i < orders.size(); ++i) {
            execute(orders[i], [codes, left, wake, i](int code) {
                (*codes)[i] = code;
                if (--*left == 0) {
                    wake();
                }
            });
        }
    });
    return *codes;
}

void Pacemaker::execute(Order order, Done done)
{
    auto& instance = instance_of(*order.host);
    if (!instance.is_member) {
        done(lost);
        return;
    }
    instance.orders.emplace_back(std::move(order), std::move(done));
    run_next(instance);
}

void Pacemaker::run_next(Instance& instance)
{
    if (instance.is_busy || instance.orders.empty()) {
        return;
    }
    instance.is_busy = true;
    auto [order, done] = std::move(instance.orders.front());
    instance.orders.pop_front();
    instance.running = std::move(done);
    run(instance, std::move(order));
}

void Pacemaker::run(Instance& instance, Order order)
{
    auto& host = *instance.host;
    if (!host.powered || !host.runs_cluster || instance.member_boot != host.boot) {
        return; // nobody answers, until the cluster notices
    }
    const bool is_sent = order.action != "monitor";
    if (!host.executor_works(scheduler_.now()) || (is_sent && !hears_all_members())) {
        scheduler_.after(next_message, [this, &instance, order] {
            if (instance.is_member && instance.running) {
                run(instance, order);
            }
        });
        return;
    }
    // A coordinator that was lost may have sent its last orders, or not.
    if (is_sent && planned_in_ != elections_ && world().chance.percent(50)) {
        end_action(instance, unsent);
        return;
    }
    auto variables = std::move(order.variables);
    variables.reserve(variables.size() + 4);
    variables.push_back({"on_node", host.name});
    variables.push_back(
        {"timeout", std::to_string(std::chrono::milliseconds(order.timeout).count())});
    variables.push_back({"notify", "true"});
    variables.push_back({"promoted_max", "1"});
    const auto code = std::make_shared<int>(timed_out);
    auto end = [this, &instance, code] { end_action(instance, *code); };
    auto work = [variables = std::move(variables), action = order.action, code] {
        *code = world().perform(action, variables);
    };
    auto& process = scheduler_.start(order.action, &host, std::move(work), std::move(end));
    const auto number = process.number;
    instance.process = number;
    world().started(process, [this, &host] { kill_action(host); });
    scheduler_.after(std::chrono::microseconds(order.timeout).count(), [this, number, &instance] {
        if (auto* late = scheduler_.find(number)) {
            world().judge.blame(cat(late->name, " has met its time-out on ", late->host->name));
            world().outline.ended(*late->host, late->name, "Timed Out");
            scheduler_.kill(*late);
            end_action(instance, timed_out);
        }
    });
}

void Pacemaker::end_action(Instance& instance, int code)
{
    const bool is_heard = hears_all_members() && instance.host->executor_works(scheduler_.now());
    if (instance.is_member && !is_heard) {
        scheduler_.after(next_message, [this, &instance, code] { end_action(instance, code); });
        return;
    }
    instance.is_busy = false;
    if (auto done = std::exchange(instance.running, nullptr)) {
        done(code);
    }
    run_next(instance);
}

void Pacemaker::kill_action(const Host& host)
{
    auto& instance = instance_of(host);
    if (auto* action = scheduler_.find(instance.process)) {
        world().story.tell(host.name, cat(action->name, " is killed"));
        world().outline.ended(host, action->name, "killed");
        scheduler_.kill(*action);
        end_action(instance, killed);
    }
}

// Monitoring

/// They belong to the transition, and come after the notifications: not when it was broken off.
void Pacemaker::begin_monitors(const Instances& instances, const Transition& transition)
{
    for (auto* instance : instances) {
        const bool is_next =
            instance->role != Role::promoted && contains(transition.promote, *instance);
        if (instance->needs_monitor && !is_next) {
            instance->needs_monitor = false;
            const auto delay = world().delay(10 * millisecond, 50 * millisecond);
            monitor_after(*instance, ++instance->monitors, delay);
        }
    }
}

void Pacemaker::monitor_after(Instance& instance, unsigned number, Time delay)
{
    scheduler_.after(delay, [this, &instance, number] {
        const bool is_promoted = instance.role == Role::promoted;
        if (number != instance.monitors || !instance.is_member ||
            (!is_promoted && instance.role != Role::started)) {
            return;
        }
        const auto interval = is_promoted ? promoted_interval : unpromoted_interval;
        Order order{
            .host = instance.host,
            .action = "monitor",
            .variables =
                {{"interval", std::to_string(interval / millisecond)},
                 {"role", is_promoted ? "Promoted" : "Unpromoted"}},
            .timeout = monitor_timeout};
        execute(std::move(order), [this, &instance, number, interval](int code) {
            if (number == instance.monitors && code != lost) {
                judge_monitor(instance, code);
                monitor_after(instance, number, interval);
            }
        });
    });
}

void Pacemaker::judge_monitor(Instance& instance, int code)
{
    const bool well = instance.role == Role::promoted
                          ? code == runs_promoted || code == degraded_promoted
                          : code == succeeded || code == degraded;
    if (!well && !instance.has_failed) {
        world().story.tell("cluster", cat("the monitor on ", instance.host->name, " says ", code));
        fail(instance);
    }
}

void Pacemaker::server_failed(const Host& host)
{
    auto& instance = instance_of(host);
    const bool runs = instance.role == Role::started || instance.role == Role::promoted;
    if (instance.is_member && runs && !instance.has_failed) {
        world().story.tell(
            "cluster", cat("mmm_mond tells that the server of ", host.name, " failed"));
        fail(instance);
    }
}

/// migration-threshold=1: it has to leave this node, until the failure is forgotten.
void Pacemaker::fail(Instance& instance)
{
    instance.has_failed = true;
    if (instance.host->name == wanted_writer_) {
        wanted_writer_.clear();
    }
    const auto forgotten_after = failure_timeout + world().chance.between(0, latest_look);
    instance.banned_until = scheduler_.now() + forgotten_after;
    scheduler_.after(forgotten_after, [this] { look_again(); });
    look_again();
}

} // namespace simulation
