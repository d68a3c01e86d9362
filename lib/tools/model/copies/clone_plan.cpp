// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/clone_plan.h"

#include "lib/base/cat.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/tools/model/copies/backup_set.h"
#include "lib/tools/model/copies/cluster_restore_plan.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

namespace mmm::clone {

namespace {

using model::Host;
using model::HostMode;
using model::HostState;

/// What a copy over a network of 1 Gbit/s makes, for a first word on how long it takes.
constexpr std::uint64_t usual_rate = 100U << 20U;

Error refusal(std::string reason)
{
    return Error{Errc::refused, std::move(reason)};
}

/// The data that can best be spared comes first; nothing for a host that cannot give it. The copy
/// for a master begins only when its host has caught up.
std::optional<int> rank_of(const Host& host, const model::TransferLook& look, bool for_master)
{
    constexpr int lagging = 2;
    constexpr int writing = 4;
    constexpr int held = 5; // its server would stand still: rather the writer's data than that
    constexpr int awaited = 20;
    constexpr int writer_held = 100;
    if (host.promoted) {
        return writing + (look.holds_server || look.holds_commits ? writer_held : 0);
    }
    const bool is_late = host.state == HostState::replication_delay;
    if (host.state != HostState::online && !is_late) {
        return std::nullopt;
    }
    const int lag = for_master ? awaited : lagging;
    return (host.mode == HostMode::slave ? 0 : 1) + (is_late || look.lags ? lag : 0) +
           (look.holds_server ? held : 0);
}

/// By which way the data of `from` gets to `to`.
std::string way_between(const model::TransferLook& from, const model::TransferLook& to)
{
    const bool is_packed = model::parse_copy_way(from.way) == model::CopyWay::mysql_clone &&
                           !from.version.empty() && !to.version.empty() &&
                           !model::can_fetch_clone(from.version, to.version);
    return is_packed ? std::string(model::to_text(model::CopyWay::packed_clone)) : from.way;
}

std::string obstacle_of_way(
    const std::string& host, const model::TransferLook& from, const model::TransferLook& to)
{
    if (model::parse_copy_way(way_between(from, to)) != model::CopyWay::packed_clone) {
        return {};
    }
    if (from.free < model::room_for_copy(from.data)) {
        return cat(
            "has to copy its data on its own disk first, and has only ",
            model::size_text(from.free),
            " free");
    }
    return to.version.empty() ? ""
                              : model::copy_obstacle(
                                    {.host = host, .version = from.version},
                                    model::CopyWay::packed_clone,
                                    to.version);
}

std::string when_writes_wait(
    const model::MmmView& roles,
    const Host& from,
    const model::TransferLook& look,
    const std::string& to)
{
    if (from.promoted && (look.holds_server || look.holds_commits)) {
        return cat("while ", from.name, ", the writer, is copied");
    }
    const auto is_needed = [&](const std::string& name) {
        const auto acknowledges = [](const Host& host) {
            return host.running && !host.promoted && host.bystander.empty() &&
                   (host.state == HostState::online || host.state == HostState::replication_delay);
        };
        return look.is_lossless && roles.without_replica.waits() && roles.standby_of().empty() &&
               std::ranges::all_of(roles.hosts, [&](const Host& host) {
                   return acknowledges(host) == (host.name == name);
               });
    };
    constexpr std::string_view why =
        ": no other semi-sync replica acknowledges them (durability=lossless)";
    if (look.holds_server && is_needed(from.name)) {
        return cat("while ", from.name, " is copied", why);
    }
    return is_needed(to) ? cat("while the server of ", to, " is stopped for its new data", why)
                         : "";
}

/// Why the host cannot give its data; empty when it can.
std::string obstacle(const Host& host, const Looks& looks, const model::TransferLook& target)
{
    const auto& series = target.series;
    const auto look = looks.find(host.name);
    if (!host.reachable) {
        return "is not in the cluster";
    }
    if (!host.running) {
        return "its server does not run";
    }
    if (auto partial = model::why_data_is_partial(host); !partial.empty()) {
        return partial;
    }
    if (look == looks.end()) {
        return "did not report on its data (is mmm-ha up to date on that host?)";
    }
    if (look->second.way.empty()) {
        return look->second.way_reason;
    }
    if (!series.empty() && look->second.series != series) {
        return cat("has ", look->second.series, ", not ", series);
    }
    return rank_of(host, look->second, false)
               ? obstacle_of_way(host.name, look->second, target)
               : cat("is ", model::to_text(host.state), " and may lack transactions");
}

struct Candidate {
    const Host* host = nullptr;
    int rank = 0;
};

std::string role_text(const Host& host)
{
    if (host.promoted) {
        return "the writer, and no other host can be copied";
    }
    return host.mode == HostMode::slave ? "a slave" : "the master that is not the writer";
}

ClonePlan make_plan(
    const Host& from, const model::TransferLook& look, const Looks& looks, const CloneWish& wish)
{
    ClonePlan plan{
        .to = wish.to,
        .from = from.name,
        .way = look.way,
        .from_writer = from.promoted,
        .holds_server = look.holds_server,
        .data = look.data};
    plan.reasons.push_back(
        wish.from.empty() ? cat(from.name, " is ", role_text(from)) : "chosen with --from");
    if (!look.way_reason.empty()) {
        plan.reasons.push_back(look.way_reason);
    }
    const auto rate = wish.limit_rate == 0 ? usual_rate : wish.limit_rate * 1024;
    plan.seconds = look.data / rate + 1;
    if (const auto target = looks.find(wish.to); target != looks.end()) {
        plan.way = way_between(look, target->second);
        const auto needed = model::room_for_copy(look.data);
        plan.old_data = target->second.present;
        plan.has_foreign_data = target->second.has_foreign_data;
        plan.free = target->second.free;
        plan.has_room = target->second.free >= needed;
        plan.has_room_alone = target->second.free + target->second.present >= needed;
    }
    return plan;
}

std::string room_text(const ClonePlan& plan, const CloneWish& wish)
{
    if (!plan.free) {
        return cat(
            plan.to, " is in standby: its disk space will be checked when it leaves standby");
    }
    const auto old = model::size_text(plan.old_data);
    const auto free = cat(model::size_text(*plan.free), " are free on ", plan.to);
    if (wish.discard) {
        return cat(free, "; its old data (", old, ") is removed before the copy starts");
    }
    if (plan.has_room) {
        return cat(
            free,
            "; its old data (",
            old,
            ") is kept until ",
            wish.keeps_old || plan.has_foreign_data ? "you type mmm_restore --remove-old there"
                                                    : "the host replicates with the new data");
    }
    return cat(
        free,
        plan.has_room_alone ? cat(": not enough beside its old data (",
                                  old,
                                  "); --discard removes the old data first")
                            : cat(": not enough, even without its old data (", old, ")"));
}

Result<ClonePlan>
plan_resumption(const model::MmmView& roles, const Host& host, const model::TransferLook& look)
{
    if (look.kept_from.empty()) {
        return refusal(
            cat(host.name,
                look.transfer.empty() ? " did not report whether it has" : " does not have",
                " a complete copy of an earlier transfer; mmm_clone ",
                host.name,
                " takes a new one"));
    }
    const auto age = static_cast<std::uint64_t>(std::max<std::int64_t>(look.kept_for, 0));
    return ClonePlan{
        .to = host.name,
        .from = look.kept_from,
        .way = "kept-copy",
        .reasons = {cat("received ", model::duration_text(age), " ago")},
        .old_data = look.present,
        .free = look.free,
        .writes_wait = when_writes_wait(roles, host, look, host.name)};
}

Error unknown_host(const model::MmmView& roles, const std::string& name)
{
    std::vector<std::string> known;
    std::ranges::transform(roles.hosts, std::back_inserter(known), &Host::name);
    return Error{
        Errc::bad_parameter, cat("unknown host \"", name, "\"; the hosts are ", join(known, ", "))};
}

} // namespace

Result<>
check_target(const model::ClusterView& cluster, const model::MmmView& roles, const CloneWish& wish)
{
    const auto* host = roles.find_host(wish.to);
    if (host == nullptr) {
        return unknown_host(roles, wish.to);
    }
    if (!wish.from.empty() && roles.find_host(wish.from) == nullptr) {
        return unknown_host(roles, wish.from);
    }
    if (wish.from == wish.to) {
        return Error{Errc::bad_parameter, "a host cannot be cloned from itself"};
    }
    if (!cluster.status.quorate || roles.mode == model::MonitorMode::passive) {
        return refusal(
            "cannot clone: the cluster has no quorum or is in PASSIVE mode; see mmm_control why");
    }
    if (model::find_restore(cluster.configuration, model::RestoreStep::prepare, roles.database) !=
        nullptr) {
        return refusal("the cluster is being restored; mmm_restore --cluster finishes the restore");
    }
    if (!host->reachable) {
        return refusal(
            cat(wish.to, " is not in the cluster: boot it, or pcs cluster start ", wish.to));
    }
    if (host->maintenance) {
        return refusal(cat(wish.to, " is in maintenance: pcs node unmaintenance ", wish.to));
    }
    if (host->promoted) {
        return refusal(
            cat(wish.to,
                " is the writer, so its data must not be replaced; move the role first: "
                "mmm_control move_role writer HOST"));
    }
    if (std::ranges::none_of(roles.hosts, &Host::promoted) && roles.standby_of().empty()) {
        return refusal("there is no writer for the host to replicate from; see mmm_control why");
    }
    return {};
}

Result<ClonePlan> plan_clone(const model::MmmView& roles, const Looks& looks, const CloneWish& wish)
{
    const auto target =
        looks.contains(wish.to) ? looks.find(wish.to)->second : model::TransferLook();
    const auto* receiver = roles.find_host(wish.to);
    if (wish.resumes && receiver != nullptr) {
        return plan_resumption(roles, *receiver, target);
    }
    const bool for_master = receiver != nullptr && receiver->mode == HostMode::master;
    std::vector<std::string> others;
    std::optional<Candidate> best;
    for (const auto& host : roles.hosts) {
        const bool is_meant = wish.from.empty() ? host.name != wish.to : host.name == wish.from;
        if (!is_meant) {
            continue;
        }
        if (auto why = obstacle(host, looks, target); !why.empty()) {
            others.push_back(cat(host.name, ": ", why));
            continue;
        }
        const auto rank = rank_of(host, looks.find(host.name)->second, for_master).value_or(0);
        if (!best || rank < best->rank) {
            best = Candidate{&host, rank};
        }
    }
    if (!best) {
        return refusal(cat("no host can be the source of the copy. ", join(others, "; ")));
    }
    const auto& look = looks.find(best->host->name)->second;
    auto plan = make_plan(*best->host, look, looks, wish);
    plan.writes_wait = when_writes_wait(roles, *best->host, look, wish.to);
    return plan;
}

std::string to_text(const ClonePlan& plan, const CloneWish& wish)
{
    const auto writes =
        plan.writes_wait.empty() ? "" : cat("Writes will wait ", plan.writes_wait, "\n");
    if (wish.resumes) {
        return cat(
            plan.to,
            " goes on with its copy of ",
            plan.from,
            " (",
            join(plan.reasons, "; "),
            ")\n",
            writes);
    }
    return cat(
        plan.to,
        " gets the data of ",
        plan.from,
        " by ",
        plan.way,
        " (",
        join(plan.reasons, "; "),
        ")\n",
        plan.holds_server ? cat("The server of ", plan.from, " is stopped during the copy\n") : "",
        writes,
        model::size_text(plan.data),
        " to copy, about ",
        model::duration_text(plan.seconds),
        plan.from_writer && plan.writes_wait.empty()
            ? "; the writer keeps running, with more load on its disk and network"
            : "",
        "\n",
        plan.has_foreign_data ? cat(plan.to, " has tables that this cluster did not make\n") : "",
        room_text(plan, wish),
        "\n");
}

std::string to_json(const ClonePlan& plan)
{
    return Json::object({{"event", "plan"},
                         {"to", plan.to},
                         {"from", plan.from},
                         {"way", plan.way},
                         {"from_writer", plan.from_writer},
                         {"holds_server", plan.holds_server},
                         {"bytes", plan.data},
                         {"old_bytes", plan.old_data},
                         {"free_bytes", plan.free},
                         {"has_room", plan.has_room},
                         {"seconds", plan.seconds},
                         {"writes_wait", !plan.writes_wait.empty()}})
        .compact();
}

} // namespace mmm::clone
