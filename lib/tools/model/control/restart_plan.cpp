// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/restart_plan.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/running_transfers.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::array<std::string_view, 4> restart_phases{"stopping", "starting", "done", "failed"};
constexpr std::int64_t restart_mark_seconds = 86400;

/// One part of a host's report, as the host has written it last.
std::string
reported(const ClusterView& view, const MmmView& roles, std::string_view host, Stored what)
{
    return view.status.attribute(host, attribute_name(what, roles.database));
}

/// The writer cannot move to a master whose score has not arrived beside its state.
bool is_back(const Host& host)
{
    return host.state == HostState::online &&
           (host.mode != HostMode::master || host.promotion_score.has_value());
}

/// The report of a start that has failed stays until the next one.
bool is_starting(const Host& host)
{
    return host.running && host.progress && host.progress->work == HostProgress::Work::starting;
}

std::optional<std::uint64_t> as_count(std::optional<std::int64_t> seconds)
{
    return seconds && *seconds >= 0 ? std::optional(static_cast<std::uint64_t>(*seconds))
                                    : std::nullopt;
}

std::optional<std::string> cluster_against_restart(const RestartScene& scene)
{
    if (!scene.view.status.quorate) {
        return "this part of the cluster has no quorum";
    }
    if (scene.roles.mode == MonitorMode::passive) {
        return "the cluster is in PASSIVE mode, so it cannot stop or start servers. Next: "
               "mmm_control "
               "set_active";
    }
    if (const auto busy = hosts_in_transfer(scene.view.status); !busy.empty()) {
        return cat("data is being copied on ", join(busy, " and "), ". Next: wait for mmm_clone");
    }
    return std::nullopt;
}

std::optional<std::string> host_against_restart(const RestartScene& scene, const Host& host)
{
    if (host.maintenance) {
        return cat("it is in maintenance. Next: pcs node unmaintenance ", host.name);
    }
    const bool serves =
        host.state == HostState::online || host.state == HostState::replication_delay ||
        host.state == HostState::replication_fail ||
        (host.state == HostState::awaiting_recovery && host.why() != HostReason::quarantine);
    if (!serves) {
        return cat("it is ", to_text(host.state), ". Next: mmm_control why ", host.name);
    }
    if (const auto waiting = waiting_on(scene.view, scene.roles, host); waiting.is_unreadable) {
        return cat(
            describe(waiting), ", so the server would not start again. Next: fix the option files");
    }
    // A standby stops all that runs on the node.
    for (const auto& other : scene.view.status.instances) {
        if (other.id != scene.roles.database && other.role == InstanceRole::promoted &&
            contains(other.nodes, host.name)) {
            return cat(
                "resource ",
                other.id,
                " is promoted on that host. Next: move that resource to another host");
        }
    }
    return std::nullopt;
}

} // namespace

bool RestartMark::goes_well(std::int64_t now) const
{
    // A pause is for an upgrade and a reboot. The command waits this long for a start.
    constexpr std::int64_t longest_pause = 3600;
    constexpr std::int64_t longest_start = 600;
    return (phase == Phase::stopping && std::abs(now - at) < longest_pause) ||
           (phase == Phase::starting && std::abs(now - at) < longest_start);
}

std::string to_text(const RestartMark& mark)
{
    return cat(restart_phases.at(static_cast<std::size_t>(mark.phase)), "-", mark.at);
}

std::optional<RestartMark> parse_restart_mark(std::string_view text)
{
    const auto dash = std::min(text.find('-'), text.size());
    const auto* const phase = std::ranges::find(restart_phases, text.substr(0, dash));
    const auto at = parse_number<std::int64_t>(text.substr(std::min(dash + 1, text.size())));
    if (phase == restart_phases.end() || at.value_or(-1) < 0) {
        return std::nullopt;
    }
    return RestartMark{static_cast<RestartMark::Phase>(phase - restart_phases.begin()), *at};
}

std::optional<RestartMark>
restart_mark_of(const ClusterView& view, const MmmView& roles, std::string_view host)
{
    return parse_restart_mark(
        view.configuration.permanent(host, attribute_name("restart", roles.database)));
}

std::optional<RestartMark> standing_mark(const RestartScene& scene, const Host& host)
{
    const auto mark = restart_mark_of(scene.view, scene.roles, host.name);
    if (!mark || (is_half_way(mark) && (host.standby || !host.running))) {
        return mark;
    }
    // Until a host is back, its report may name the settings that waited for this very restart.
    const bool is_on_its_way = is_half_way(mark) && !is_back(host);
    const bool is_outdated = scene.now - mark->at > restart_mark_seconds ||
                             (!is_on_its_way && !waiting_on(scene.view, scene.roles, host).empty());
    return is_outdated ? std::nullopt : mark;
}

std::string next_to_restart(const RestartScene& scene, const std::vector<std::string>& left)
{
    return *std::ranges::min_element(left, {}, [&](const std::string& name) {
        const auto* host = scene.roles.find_host(name);
        if (host == nullptr || is_half_way(standing_mark(scene, *host))) {
            return 0;
        }
        return host->promoted ? 3 : (host->mode == HostMode::master ? 2 : 1);
    });
}

Result<std::string> successor_for_restart(const RestartScene& scene, const Host& writer)
{
    const auto role = std::ranges::find_if(scene.roles.roles, &ClusterRole::follows_promoted);
    if (role == scene.roles.roles.end()) {
        return Error{
            Errc::refused,
            "no writer role is tied to the promoted database. Next: mmm_control why"};
    }
    if (scene.roles.mode == MonitorMode::active && role->preferred_host == writer.name) {
        return Error{
            Errc::refused,
            "it is the writer's preferred host. Next: run mmm_control set_manual, restart the "
            "host, then run mmm_control set_active"};
    }
    const Host* best = nullptr;
    for (const auto& host : scene.roles.hosts) {
        const bool can = std::holds_alternative<MovePlan>(
            plan_move(scene.view.status, scene.roles, role->name, host.name));
        if (can && (best == nullptr || host.promotion_score > best->promotion_score)) {
            best = &host;
        }
    }
    if (best == nullptr) {
        return Error{
            Errc::refused,
            "it is the writer, and no other master can take over. Next: mmm_control why"};
    }
    return best->name;
}

std::vector<std::string> acknowledging_hosts(const MoveSituation& seen)
{
    auto hosts = seen.others;
    hosts.push_back(seen.candidate);
    const auto writer = std::ranges::find(hosts, seen.writer, &HostFacts::name);
    if (writer == hosts.end() || !writer->facts) {
        return {};
    }
    std::vector<std::string> names;
    for (const auto& host : hosts) {
        if (host.name != seen.writer && host.facts && host.facts->link &&
            host.facts->link->receiver == Receiver::running && host.replicates_from(*writer) &&
            host.facts->semi_sync.replica_enabled) {
            names.push_back(host.name);
        }
    }
    // A replica's setting takes effect only when it connects, so the writer's count must agree.
    return std::cmp_less(writer->facts->semi_sync.replicas, names.size())
               ? std::vector<std::string>()
               : names;
}

std::optional<std::string> obstacle_to_restart(const RestartScene& scene, const Host& host)
{
    if (auto obstacle = cluster_against_restart(scene)) {
        return obstacle;
    }
    int able = 0; // to be the writer, or to acknowledge its commits
    for (const auto& other : scene.roles.hosts) {
        if (other.name == host.name) {
            continue;
        }
        if (is_half_way(standing_mark(scene, other))) {
            return formatted(
                "an earlier restart of {0} has not finished. Next: mmm_control restart {0}",
                other.name);
        }
        const bool serves =
            other.state == HostState::online || contains(scene.acknowledging, other.name);
        able += serves && other.bystander.empty() ? 1 : 0;
    }
    if (auto obstacle = host_against_restart(scene, host)) {
        return obstacle;
    }
    if (host.promoted) {
        if (const auto successor = successor_for_restart(scene, host); !successor) {
            return successor.error().message;
        }
    }
    if (able < 2 && !scene.roles.writer().empty() && scene.roles.without_replica.waits()) {
        return cat(
            "with durability=lossless commits would block during the restart, because no other "
            "semi-sync replica would acknowledge them. Next: bring a replica back, or temporarily: "
            "pcs resource update ",
            scene.roles.database,
            " durability=available");
    }
    return std::nullopt;
}

bool is_stopped(const RestartScene& scene, std::string_view host)
{
    if (reported(scene.view, scene.roles, host, "state") == to_text(HostState::online)) {
        return false;
    }
    return std::ranges::none_of(scene.view.status.instances, [&](const ResourceInstance& each) {
        return each.id == scene.roles.database && contains(each.nodes, host);
    });
}

bool is_shutting_down(const std::optional<HostProgress>& progress)
{
    return progress && progress->work == HostProgress::Work::stopping;
}

std::string remark_on_stop(std::string_view reason)
{
    return reason == no_server_reason ? "" : printable(reason);
}

bool is_worth_flushing(const PoolCounts& pool)
{
    constexpr std::uint64_t few_pages = 256; // 4 MiB
    return pool.dirty > few_pages;
}

bool FallingCount::falls_to(std::optional<std::uint64_t> count)
{
    if (!count || (lowest_ && *count >= *lowest_)) {
        return false;
    }
    return std::exchange(lowest_, count).has_value();
}

bool FlushHeadway::is_made(const PoolCounts& pool)
{
    constexpr std::uint64_t fewest_writes = 32;
    constexpr std::uint64_t most_writes = 10000;
    if (dirty_.falls_to(pool.dirty) || !at_low_) {
        at_low_ = pool;
    } else if (
        pool.written < written_ + fewest_writes ||
        // The doublewrite buffer has each page written twice.
        pool.written - at_low_->written > std::min(2 * at_low_->dirty, most_writes)) {
        return false;
    }
    written_ = pool.written;
    return true;
}

bool RestartHeadway::is_made(const RestartScene& scene, const Host& host)
{
    if (!host.reachable) {
        return false;
    }
    if (is_shutting_down(host.progress)) {
        return true;
    }
    if (is_starting(host)) {
        starts_.insert(host.progress->since);
        return starts_.size() <= 2; // the first report may be left from an earlier start
    }
    const bool has_action =
        std::ranges::any_of(scene.view.status.instances, [&](const ResourceInstance& each) {
            return each.id == scene.roles.database && contains(each.nodes, host.name) &&
                   (each.role == InstanceRole::starting || each.role == InstanceRole::stopping);
        });
    return (has_action && starts_.empty()) ||
           (host.progress && unapplied_.falls_to(host.progress->left)) ||
           lag_.falls_to(as_count(host.source_lag));
}

bool RestartHeadway::is_made(const MoveSituation& seen)
{
    if (seen.catch_up && seen.catch_up->backlog) {
        return backlog_.falls_to(seen.catch_up->backlog);
    }
    const auto& facts = seen.candidate.facts;
    return facts && facts->link && lag_.falls_to(as_count(facts->link->lag_seconds));
}

Comeback
judge_comeback(const RestartScene& scene, const Host& host, const std::vector<FailedAction>& known)
{
    using enum Comeback::State;
    if (scene.lacks_writer() && host.running && is_judged(host.state) &&
        host.state != HostState::hard_offline) {
        return {online}; // it can get no further
    }
    if (host.state == HostState::online) {
        return is_back(host) ? Comeback{online} : Comeback{waiting, "it has no promotion score"};
    }
    for (const auto& failure : scene.view.status.failures) {
        const bool is_new = std::ranges::none_of(known, [&](const FailedAction& old) {
            return old.node == failure.node && old.task == failure.task && old.mark == failure.mark;
        });
        if (is_new && failure.resource == scene.roles.database && failure.node == host.name &&
            failure.task == "start") {
            return {failed, failure.reason};
        }
    }
    if (is_starting(host) || is_shutting_down(host.progress)) {
        return {waiting, cat("it ", describe(*host.progress))};
    }
    const auto why = host.running ? host.why() : HostReason::none;
    const auto state =
        cat("it is ", to_text(host.state), host.reason.empty() ? "" : ": ", host.reason);
    if (why == HostReason::quarantine || why == HostReason::failed_applier ||
        (why == HostReason::data_in_doubt && host.is_known_to_differ()) ||
        host.order.kind == AdminOrder::Kind::offline) {
        return {failed, state};
    }
    // It was in service before, and the operator has asked for this absence.
    const bool waits_for_operator =
        why == HostReason::recovery && host.state_since &&
        value_of(scene.roles.definition.parameters, "auto_set_online") == "0";
    const bool is_ordered =
        host.order.kind == AdminOrder::Kind::online && host.order.since == host.state_since;
    return {waits_for_operator && !is_ordered ? needs_order : waiting, state};
}

std::string missing_catch_up(const MoveSituation& seen)
{
    const auto& facts = seen.candidate.facts;
    if (!facts) {
        return formatted("the server is not responding: {}", seen.candidate.error);
    }
    if (!facts->link || !facts->link->running()) {
        return "replication is not running";
    }
    if (!seen.catch_up) {
        return cat(
            "its lag behind the writer could not be measured",
            seen.catch_up_error.empty() ? "" : ": ",
            seen.catch_up_error);
    }
    return reason_to_wait(seen).value_or("");
}

bool is_half_way(const std::optional<RestartMark>& mark)
{
    return mark && mark->phase != RestartMark::Phase::done;
}

WaitingSettings waiting_on(const ClusterView& view, const MmmView& roles, const Host& host)
{
    return host.running ? parse_waiting_settings(reported(view, roles, host.name, "settings"))
                        : WaitingSettings();
}

std::optional<std::string> obstacle_in_memory(const ServerMemory& memory, const MmmView& roles)
{
    constexpr std::size_t most_named = 5;
    if (memory.temporary_tables > 0) {
        const auto role = std::ranges::find_if(roles.roles, &ClusterRole::follows_promoted);
        const auto other = std::ranges::find_if(roles.hosts, [](const Host& host) {
            return host.mode == HostMode::master && !host.promoted;
        });
        const bool can_move = role != roles.roles.end() && other != roles.hosts.end();
        return cat(
            "a restart would lose ",
            memory.temporary_tables,
            " temporary table",
            memory.temporary_tables == 1 ? "" : "s",
            " that its replication needs, because sessions on ",
            roles.writer(),
            " log statements, not rows. Let the applications reconnect",
            can_move
                ? cat(", or end all sessions: mmm_control move_role ", role->name, " ", other->name)
                : "");
    }
    if (!memory.memory_tables.empty()) {
        return formatted(
            "a restart would empty its MEMORY tables ({}), and they cannot be refilled: they have "
            "an INSERT trigger, or the agent's account lacks INSERT and DROP (mmm_config apply "
            "grants them). TRUNCATE them on the writer, or convert them to InnoDB. If your "
            "init_file fills them, add --empty-memory-tables",
            join(first_tables(memory.memory_tables, most_named), ", "));
    }
    return std::nullopt;
}

} // namespace mmm::model
