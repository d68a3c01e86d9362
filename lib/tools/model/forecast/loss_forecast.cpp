// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/forecast/loss_forecast.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/forecast/loss_case.h"

#include <functional>

namespace mmm::model {

namespace {

void recall_for_case(LossCase& at)
{
    at.servers = at.now.servers;
    for (auto& server : at.servers) {
        // What counts is whether the agent is let in, whatever the monitoring account sees.
        const auto* host = at.now.roles.find_host(server.name);
        if (at.now.is_by_monitor && host != nullptr && host->kept_out) {
            server.denied = true;
            server.facts.reset();
            server.error = host->reason;
        }
    }
    at.promotion = inputs_after_loss(at);
}

/// Where the resource is active in the end, but for the lost hosts: one that is not fenced seems
/// to go on.
std::vector<std::string>
places_after_loss(const LossCase& at, const std::function<bool(const ResourceInstance&)>& is_meant)
{
    std::vector<std::string> nodes;
    for (const auto& instance : at.schedule.instances) {
        if (is_meant(instance)) {
            nodes.append_range(instance.nodes);
        }
    }
    std::erase_if(nodes, [&](const std::string& node) { return at.is_lost(node); });
    return nodes;
}

std::string writer_after_loss(const LossCase& at)
{
    const auto promoted = places_after_loss(at, [&](const ResourceInstance& each) {
        return each.id == at.now.roles.database && each.role == InstanceRole::promoted;
    });
    return promoted.empty() ? std::string() : promoted.front();
}

void foresee_quorum(LossCase& at)
{
    const auto& votes = at.now.votes;
    const auto count = votes ? votes_without(*votes, at.forecast.lost) : votes.error();
    if (!count) {
        at.object(
            Outcome::unknown,
            "cluster",
            cat("quorum is not known: ", count.error().message),
            "corosync-quorumtool, as root",
            {"votes_unknown"});
        return;
    }
    at.forecast.votes = *count;
    if (count->is_quorum()) {
        return;
    }
    const auto policy = value_of(at.now.cluster.configuration.properties, "no-quorum-policy");
    auto cause = formatted(
        "losing {} would lose quorum ({} of the {} votes needed would be left)",
        join(at.forecast.lost, " and "),
        count->left,
        count->needed);
    if (!at.forecast.writer.empty() && (policy == "ignore" || policy == "freeze")) {
        at.warn(
            "cluster",
            formatted("{}, but no-quorum-policy={} keeps the cluster running", cause, policy));
        return;
    }
    // A writer that Pacemaker leaves alone may still be closed by its lease.
    at.object(
        at.forecast.writer.empty() ? Outcome::stops : Outcome::unknown,
        "cluster",
        std::move(cause),
        "bring back the missing nodes or quorum device, or add a vote",
        {"vote_missing", "host_offline"});
}

/// With only those of the devices that `counts`.
bool can_fence_with(
    const LossCase& at,
    const std::string& node,
    const std::function<bool(const ResourceDefinition&)>& counts)
{
    auto view = at.now.cluster;
    std::erase_if(view.configuration.resources, [&](const ResourceDefinition& resource) {
        return is_fence_device(resource) && !counts(resource);
    });
    const auto fencing = view_fencing(view);
    return fencing.configured && !contains(fencing.uncovered, node);
}

/// The scheduler takes it for granted that fencing succeeds.
void foresee_fencing_of(LossCase& at, const std::string& node)
{
    const auto is_enabled = [](const ResourceDefinition& device) {
        return to_lower(value_of(device.meta, "target-role")) != "stopped";
    };
    const auto will_run = [&](const ResourceDefinition& device) {
        return !places_after_loss(at, [&](const auto& each) {
                    return each.id == device.id;
                }).empty();
    };
    const auto tell = [&](Outcome outcome, std::string cause, NextStep next) {
        if (at.is_takeover()) {
            at.object(
                outcome,
                node,
                std::move(cause),
                std::move(next),
                {"fencing_missing", "fencing_faulty", "fencing_unknown"});
        } else {
            at.warn(node, std::move(cause), std::move(next));
        }
    };
    const auto fencing = view_fencing(at.now.cluster);
    if (!can_fence_with(at, node, is_enabled)) {
        tell(
            Outcome::stops,
            "no enabled device can fence it, and the cluster would keep waiting for the fencing",
            to_run("pcs stonith config"));
    } else if (!can_fence_with(at, node, will_run)) {
        tell(
            Outcome::unknown,
            "its fencing device would run on no other host",
            to_run("pcs stonith status"));
    } else if (fencing.misdirected.contains(node) || contains(fencing.unchecked, node)) {
        tell(
            Outcome::unknown,
            "it is not certain that its fencing device switches off this machine",
            to_run("pcs stonith config"));
    } else if (contains(fencing.failed, node)) {
        tell(
            Outcome::unknown,
            "the last attempt to fence it failed",
            way_after_failed_fencing(fencing, node));
    }
}

void foresee_fencing(LossCase& at)
{
    if (!at.now.cluster.status.stonith_enabled) {
        at.warn(
            "cluster",
            "fencing is off (stonith-enabled=false): a host that only seems dead may keep "
            "accepting writes",
            "configure fencing");
    }
    for (const auto& node : at.schedule.fenced) {
        foresee_fencing_of(at, node);
    }
}

void explain_no_writer(LossCase& at)
{
    const auto& roles = at.now.roles;
    if (at.forecast.outcome == Outcome::stops) {
        return;
    }
    if (roles.mode == MonitorMode::passive) {
        at.object(
            Outcome::stops,
            "cluster",
            formatted("the cluster is PASSIVE ({})", roles.cause),
            at.now.cluster.status.maintenance_mode
                ? to_run("pcs property set maintenance-mode=false")
                : to_run("mmm_control set_active"),
            {"passive"});
        return;
    }
    bool has_master = false;
    for (const auto& host : roles.hosts) {
        if (host.mode != HostMode::master || at.is_lost(host.name)) {
            continue;
        }
        has_master = true;
        auto prospect = judge_prospect(at.now.cluster, roles, host, at.local_time);
        at.object(
            Outcome::stops,
            host.name,
            prospect.possible ? "Pacemaker would not promote it" : std::move(prospect.cause),
            prospect.possible ? advise("{}; pcs constraint", mention("mmm_control why"))
                              : std::move(prospect.next));
    }
    if (!has_master) {
        at.object(
            Outcome::stops,
            "cluster",
            "no master would be left",
            "add another host to the parameter masters");
    }
}

/// Clients need the writer's address, and whatever else goes where the writer is.
void foresee_addresses(LossCase& at)
{
    for (const auto& role : at.now.roles.roles) {
        for (const auto& address : role.addresses) {
            const auto& id = address.is_resource ? address.address : role.name;
            const auto places =
                places_after_loss(at, [&](const ResourceInstance& each) { return each.id == id; });
            if (role.follows_promoted && !contains(places, at.forecast.writer)) {
                at.object(
                    Outcome::stops,
                    at.forecast.writer,
                    formatted("could be promoted, but the resource {} cannot run there", id),
                    advise("{}; pcs constraint", mention("mmm_control why")));
            }
        }
    }
}

/// Of such a server nobody knows yet what it holds.
void foresee_starts(LossCase& at)
{
    const auto running = places_after_loss(
        at, [&](const ResourceInstance& each) { return each.id == at.now.roles.database; });
    for (const auto& host : at.now.roles.hosts) {
        if (!host.running && contains(running, host.name)) {
            at.object(Outcome::unknown, host.name, "its server is being started", "wait a moment");
        }
    }
}

/// The scheduler takes it for granted that an address starts, and knows nothing of logins.
void foresee_clients(LossCase& at)
{
    const auto* next = at.now.roles.find_host(at.forecast.writer);
    for (const auto& doubt : next == nullptr ? std::vector<Doubt>() : next->doubts) {
        if (doubt.trouble == Trouble::unfit) {
            at.object(Outcome::stops, next->name, doubt.cause, doubt.next);
        } else if (doubt.trouble == Trouble::applier_blocked) {
            // The promotion must apply the backlog first, and cannot end every holder of a lock.
            at.object(Outcome::unknown, next->name, doubt.cause, doubt.next);
        } else if (doubt.trouble == Trouble::remark && doubt.about.empty()) {
            at.warn(next->name, doubt.cause, doubt.next);
        }
    }
}

void foresee_writes(LossCase& at)
{
    foresee_addresses(at);
    TimeAway away;
    if (at.is_takeover()) {
        foresee_starts(at);
        foresee_clients(at);
        foresee_promotion(at);
        away = foresee_takeover_time(at);
    }
    const auto waits = foresee_acknowledgement(at);
    away.about += waits.about;
    away.parts.append_range(waits.parts);
    away.unmeasured.append_range(waits.unmeasured);
    at.forecast.away = std::move(away);
}

} // namespace

void LossCase::miss(const std::string& host)
{
    const auto asked = std::ranges::find(servers, host, &HostFacts::name);
    if (asked == servers.end() && !now.not_asked.empty()) {
        object(
            Outcome::unknown,
            "cluster",
            cat("the servers were not queried: ", now.not_asked),
            now.way_to_ask,
            {"servers_not_queried"});
        return;
    }
    object(
        Outcome::unknown,
        host,
        cat("its server has not answered", asked == servers.end() ? "" : cat(": ", asked->error)),
        to_run("mmm_control checks {}", host));
}

bool LossCase::keeps_up(const HostFacts& replica) const
{
    const auto* writer = answer_of(forecast.writer_before);
    return writer != nullptr && replica.facts && has_received(*replica.facts, *writer->facts);
}

bool has_received(const ServerFacts& replica, const ServerFacts& writer)
{
    return writer.uses_gtid ? replica.held().covers(writer.executed.of_writers())
                            : replica.link && replica.link->received_place >= writer.binlog_place;
}

LossQuestion question_of_loss(const LossSituation& now, const std::vector<std::string>& lost)
{
    LossQuestion question;
    for (const auto& node : now.cluster.status.nodes) {
        if (contains(lost, node.name) && (node.online || node.pending)) {
            question.failing.push_back(node.name);
        }
    }
    const auto count = now.votes ? votes_without(*now.votes, lost) : now.votes.error();
    question.quorate = count ? count->is_quorum() : now.cluster.status.quorate;
    return question;
}

LossForecast forecast_loss(
    const LossSituation& now,
    const std::vector<std::string>& lost,
    const Result<Schedule>& schedule,
    LocalTime local_time)
{
    const auto scheduled = schedule.value_or({});
    LossCase at{now, scheduled, local_time, {}};
    auto& forecast = at.forecast;
    forecast.lost = lost;
    forecast.writer_before = now.roles.writer();
    if (!schedule) {
        forecast.proof = ProofForecast::unknown;
        at.object(
            Outcome::unknown,
            "cluster",
            schedule.error().message,
            "crm_simulate --live-check, as root");
        return std::move(forecast);
    }
    forecast.is_scheduled = true;
    forecast.fenced = scheduled.fenced;
    forecast.writer = writer_after_loss(at);
    recall_for_case(at);
    foresee_quorum(at);
    foresee_fencing(at);
    if (forecast.writer.empty()) {
        explain_no_writer(at);
    } else {
        foresee_writes(at);
    }
    foresee_missing_writes(at);
    if (forecast.outcome >= Outcome::unknown) {
        forecast.away.reset();
    }
    return std::move(forecast);
}

std::vector<std::string> nodes_to_lose(const ClusterView& cluster, const MmmView& roles)
{
    std::vector<std::string> names;
    for (const auto& node : cluster.status.nodes) {
        if (node.member) {
            names.push_back(node.name);
        }
    }
    std::ranges::sort(names);
    const auto writer = roles.writer();
    std::stable_partition(
        names.begin(), names.end(), [&](const std::string& name) { return name == writer; });
    return names;
}

} // namespace mmm::model
