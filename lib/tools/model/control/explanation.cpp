// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/explanation.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/model/host/host_state.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/control/situation.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view writer = "writer";
constexpr std::string_view operator_preference = "cli-prefer-";

std::vector<const Host*> promoted(const Situation& at)
{
    std::vector<const Host*> hosts;
    for (const auto& host : at.roles.hosts) {
        if (host.promoted) {
            hosts.push_back(&host);
        }
    }
    return hosts;
}

/// What runs with the writer by other agents, and is not on its host.
void explain_writers_resources(Situation& at, const ClusterRole& role, const Host& host)
{
    for (const auto& each : role.addresses) {
        if (!each.is_resource || each.hosts == std::vector{host.name}) {
            continue;
        }
        at.add(
            writer,
            cat(host.name,
                " is promoted, and its resource ",
                each.address,
                each.hosts.empty() ? " runs on no host" : cat(" runs on ", join(each.hosts, ", ")),
                at.why_failed(each.address, {})),
            cat("wait while it starts; if it has failed, fix the cause, then pcs resource "
                "cleanup ",
                each.address));
    }
}

std::string way_to_commit(const Situation& at, const Host& host, CommitWait::Cause cause)
{
    if (cause == CommitWait::Cause::lock) {
        return cat(
            "end the backup or the session that holds the lock on ",
            host.name,
            " (SHOW PROCESSLIST, KILL)");
    }
    if (cause == CommitWait::Cause::unknown) {
        return cat("check the disks and SHOW PROCESSLIST on ", host.name);
    }
    if (at.roles.without_replica.continues()) {
        return cat(
            "bring a replica back (see each host's line in mmm_control why); the log of ",
            host.name,
            " says why the writer does not yet continue without a replica");
    }
    return "bring a replica back (see each host's line in mmm_control why), or allow commits "
           "without a replica: durability=available";
}

void explain_writers_troubles(Situation& at, const Host& host)
{
    if (host.maintenance && !at.view.status.maintenance_mode) {
        at.add(
            writer,
            cat(host.name, " is in maintenance: the cluster changes nothing on that host"),
            cat("pcs node unmaintenance ", host.name));
    }
    if (host.kept_out) {
        at.add(
            writer,
            cat(host.name,
                " ",
                host.reason,
                "; the agent cannot make the server read-only for a switchover"),
            way_in(host));
    }
    if (host.commit_wait) {
        at.add(
            writer,
            cat(host.name,
                ": ",
                reason_text(HostReason::stuck_commits, describe(host.commit_wait->cause)),
                "; they have waited since ",
                at.local_time(host.commit_wait->since)),
            way_to_commit(at, host, host.commit_wait->cause));
    } else if (host.state == HostState::online && !host.kept_out && !host.reason.empty()) {
        at.add(
            writer,
            cat(host.name, ": ", host.reason),
            host.why() == HostReason::stuck_commits
                ? way_to_commit(at, host, CommitWait::Cause::no_replica)
                : "");
    }
}

void explain_writer(Situation& at, const Host& host)
{
    explain_writers_troubles(at, host);
    const auto lost = host.reachable ? "" : ", but is lost and its server may still be writable";
    for (const auto& role : at.roles.roles) {
        if (!role.follows_promoted) {
            continue;
        }
        const auto missing = std::ranges::find_if(role.addresses, [&](const RoleAddress& each) {
            return !each.is_resource && !contains(each.hosts, host.name);
        });
        if (missing == role.addresses.end() && role.is_on(host.name)) {
            at.inform(
                host.reachable,
                writer,
                cat(host.name, " is the writer and has the role ", role.name, lost));
        } else if (missing != role.addresses.end()) {
            at.add(
                writer,
                cat(host.name,
                    " is promoted",
                    lost,
                    ", and the address of the role ",
                    role.name,
                    missing->hosts.empty() ? " is on no host"
                                           : cat(" is on ", missing->hosts.front()),
                    at.why_failed(role.name, {})),
                cat("fix the cause, then pcs resource cleanup ", role.name));
        }
        explain_writers_resources(at, role, host);
        return;
    }
    at.inform(
        host.reachable,
        writer,
        cat(host.name, " is promoted", lost, "; no writer role is tied to the promoted database"));
}

/// The host that the cluster would promote, if any.
const Host* successor(const Situation& at)
{
    const Host* best = nullptr;
    int highest = 0;
    for (const auto& host : at.roles.hosts) {
        const auto prospect = judge_prospect(at.view, at.roles, host, at.local_time);
        if (!host.promoted && prospect.possible && prospect.score > highest) {
            best = &host;
            highest = prospect.score;
        }
    }
    return best;
}

/// For those who ask for no reasons.
std::string untold_time(std::int64_t)
{
    return {};
}

/// With quorum, and not told to leave everything as it is.
bool cluster_acts(const Situation& at)
{
    const bool may_act = at.view.status.quorate || at.property("no-quorum-policy") == "ignore";
    return may_act && at.roles.mode != MonitorMode::passive;
}

void explain_successor(Situation& at, const Host& current)
{
    if (!cluster_acts(at)) {
        at.add(
            writer,
            cat("no other host would be promoted if ",
                current.name,
                " were lost, because the cluster has no quorum or is PASSIVE"),
            "see the \"cluster:\" lines in mmm_control why");
        return;
    }
    if (at.roles.without_replica.alone == current.name) {
        return; // explain_promise() says that nobody would
    }
    const auto* next = successor(at);
    if (next == nullptr) {
        at.add(
            writer,
            cat("no other host could take over if ", current.name, " were lost"),
            "see each host's line in mmm_control why");
        return;
    }
    at.inform(
        next->state == HostState::online,
        writer,
        cat(next->name,
            " would be promoted if ",
            current.name,
            " were lost: score ",
            *next->promotion_score,
            ", ",
            meaning_of_score(*next->promotion_score)));
    if (next->series != current.series) {
        explain_left_behind(at, *next);
    }
}

void explain_missing_writer(Situation& at)
{
    for (const auto& instance : at.view.status.instances) {
        const bool moving =
            instance.role == InstanceRole::promoting || instance.role == InstanceRole::demoting;
        if (instance.id == at.roles.database && moving) {
            at.add(
                writer,
                cat("no host is promoted; ",
                    join(instance.nodes, ", "),
                    instance.role == InstanceRole::promoting ? " is being promoted now"
                                                             : " is being demoted now"),
                "wait a moment");
            return;
        }
    }
    const auto* next = successor(at);
    if (next == nullptr) {
        at.add(
            writer,
            "no host is promoted, and no host can be promoted",
            "see each host's line in mmm_control why");
    } else if (cluster_acts(at)) {
        at.add(
            writer,
            cat("no host is promoted yet; ",
                next->name,
                " can be promoted (score ",
                *next->promotion_score,
                ": ",
                meaning_of_score(*next->promotion_score),
                ")"),
            "wait a moment; if nothing changes, see the \"cluster:\" lines in mmm_control why");
    } else {
        at.add(
            writer,
            cat("no host is promoted; ",
                next->name,
                " could be, but the cluster has no quorum or is PASSIVE"),
            "see the \"cluster:\" lines in mmm_control why");
    }
}

void look_at_writer(Situation& at)
{
    const auto hosts = promoted(at);
    if (hosts.empty()) {
        explain_missing_writer(at);
        return;
    }
    if (hosts.size() > 1) {
        at.add(
            writer,
            cat(hosts[0]->name,
                " and ",
                hosts[1]->name,
                " are both promoted, but only one host may be the writer"),
            "check pcs status at once; if both servers have read_only=OFF, stop the applications "
            "until only one has");
    }
    for (const auto* host : hosts) {
        explain_writer(at, *host);
        explain_left_behind(at, *host);
    }
    explain_successor(at, *hosts.front());
}

/// What the configuration says of a role's place is no leftover.
bool is_roles_own(const MmmView& view, const Location& location)
{
    return std::ranges::any_of(view.roles, [&](const ClusterRole& role) {
        return location.id == preference_id(role.name);
    });
}

void look_at_preferences(Situation& at)
{
    for (const auto& location : at.view.configuration.locations) {
        const bool meant =
            location.resource == at.roles.database || location.resource == at.roles.database_clone;
        const bool left_over = location.id.starts_with(operator_preference);
        if (!meant || !location.preferred || (location.any_role && !left_over) ||
            is_roles_own(at.roles, location)) {
            continue;
        }
        at.inform(
            !left_over,
            writer,
            cat("the constraint ",
                location.id,
                " prefers ",
                location.node.empty() ? "some hosts" : location.node,
                location.limited ? " for a limited time" : "",
                left_over ? "; it comes from a move that is still running or was not cleaned up"
                          : ""),
            left_over ? cat("pcs resource clear ", location.resource)
                      : cat("pcs constraint delete ",
                            location.id,
                            " if you do not want this preference"));
    }
}

/// explain_cluster() has then said all about this host.
bool awaits_fencing(const Situation& at, const Host& host)
{
    const auto& nodes = at.view.status.nodes;
    const auto node = std::ranges::find(nodes, host.name, &ClusterNode::name);
    return at.view.status.stonith_enabled && node != nodes.end() && node->unclean;
}

void look_at_hosts(Situation& at)
{
    const auto writers = promoted(at);
    const bool is_told =
        !writers.empty() && cluster_acts(at) && at.roles.without_replica.alone.empty();
    const auto* next = is_told ? successor(at) : nullptr;
    for (const auto& host : at.roles.hosts) {
        if (host.promoted || !at.is_wanted(host.name) ||
            (at.host.empty() && (&host == next || awaits_fencing(at, host)))) {
            continue;
        }
        auto prospect = judge_prospect(at.view, at.roles, host, at.local_time);
        if (prospect.possible && !writers.empty()) {
            prospect.cause +=
                cat(", but ",
                    writers.front()->name,
                    " is the writer and keeps the role while it is healthy");
            prospect.next = cluster_acts(at)
                                ? cat("mmm_control move_role writer ", host.name, " switches over")
                                : "see the \"cluster:\" lines in mmm_control why";
        }
        const bool is_fine =
            (prospect.possible || prospect.is_plain_slave) && host.state == HostState::online;
        at.inform(is_fine, host.name, std::move(prospect.cause), std::move(prospect.next));
    }
}

} // namespace

const ResourceDefinition* Situation::database() const
{
    const auto& all = view.configuration.resources;
    const auto found = std::ranges::find(all, roles.database, &ResourceDefinition::id);
    return found == all.end() ? nullptr : &*found;
}

std::string Situation::why_failed(std::string_view resource, std::string_view name) const
{
    const FailedAction* last = nullptr;
    for (const auto& failure : view.status.failures) {
        const bool meant =
            failure.resource == resource || failure.resource.starts_with(cat(resource, ":"));
        if (meant && (name.empty() || failure.node == name) &&
            (last == nullptr || last->when < failure.when)) {
            last = &failure;
        }
    }
    return last == nullptr
               ? std::string{}
               : cat(": ", last->task, " failed on ", last->node, ": ", told_reason(*last));
}

std::string to_text(const Finding& finding)
{
    return cat(
        finding.subject,
        ": ",
        finding.cause,
        finding.next.empty() ? "" : cat(". Next: ", finding.next));
}

std::vector<Finding>
explain(const ClusterView& view, const MmmView& roles, std::string_view host, LocalTime local_time)
{
    Situation at{.view = view, .roles = roles, .host = host, .local_time = local_time};
    explain_cluster(at);
    explain_mixed_versions(at);
    if (!explain_site(at)) {
        look_at_writer(at);
        look_at_preferences(at);
        look_at_hosts(at);
    }
    explain_promise(at);
    explain_readers(at);
    return std::move(at.findings);
}

std::vector<Finding>
problems_first(const std::vector<Finding>& findings, const ClusterConfiguration& configuration)
{
    std::vector<Finding> ordered;
    for (const auto& finding : findings) {
        if (std::ranges::count(ordered, finding) == 0) {
            ordered.push_back(finding);
        }
    }
    const auto advice = setting_advice(configuration);
    std::ranges::stable_sort(ordered, {}, [&](const Finding& finding) {
        if (!finding.is_problem) {
            return 2;
        }
        return std::ranges::count(advice, finding.cause, &SettingAdvice::reason) > 0 ? 1 : 0;
    });
    return ordered;
}

std::string next_writer(const ClusterView& view, const MmmView& roles)
{
    const Situation at{.view = view, .roles = roles, .host = {}, .local_time = untold_time};
    const auto* next = cluster_acts(at) && roles.standby_of().empty() ? successor(at) : nullptr;
    const auto& alone = roles.without_replica.alone;
    return next == nullptr || !(alone.empty() || alone == next->name) ? std::string() : next->name;
}

std::vector<std::string> urgent_findings(const ClusterView& view, const MmmView& roles)
{
    constexpr std::string_view ask = "; \"mmm_control why\" shows the cause";
    const auto fencing = view_fencing(view);
    if (fencing.enabled && !fencing.configured) {
        return {"no fencing device is configured, and nothing starts without one: pcs stonith "
                "create ..."};
    }
    std::vector<std::string> missing;
    for (const auto& role : roles.roles) {
        if (role.follows_promoted && !roles.standby_of().empty()) {
            continue;
        }
        if (role.resource.empty() && role.addresses.empty() && role.promoted_on.empty()) {
            missing.push_back(cat("the role ", role.name));
        }
        const bool is_set = roles.mode == MonitorMode::passive && !role.set_host.empty();
        for (const auto& address : role.addresses) {
            if (address.hosts.empty() && !is_set) {
                missing.push_back(cat(role.name, "(", address.address, ")"));
            }
        }
    }
    return missing.empty() ? std::vector<std::string>()
                           : std::vector{cat("no host has ", join(missing, ", "), ask)};
}

} // namespace mmm::model
