// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/tools/model/control/situation.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view cluster = "cluster";

void look_at_quorum(Situation& at)
{
    const auto& status = at.view.status;
    if (status.quorate) {
        return;
    }
    std::vector<std::string> missing;
    std::size_t all = 0;
    for (const auto& node : status.nodes) {
        all += node.member ? 1U : 0U;
        if (node.member && !node.online) {
            missing.push_back(node.name);
        }
    }
    const bool goes_on = at.property("no-quorum-policy") == "ignore";
    at.add(
        cluster,
        cat("this part of the cluster has no quorum (",
            all - missing.size(),
            " of ",
            all,
            " nodes are online",
            missing.empty() ? "" : cat("; missing: ", join(missing, ", ")),
            ")",
            goes_on ? ", but keeps running because of no-quorum-policy=ignore: both parts may have "
                      "a writer"
                    : ", so it starts and promotes nothing"),
        "bring the missing nodes back, or repair the network between the nodes "
        "(corosync-quorumtool)");
}

void look_at_lost_nodes(Situation& at)
{
    for (const auto& node : at.view.status.nodes) {
        if (!node.unclean || !at.view.status.stonith_enabled) {
            continue;
        }
        const auto& events = at.view.status.fencing;
        const auto last = std::ranges::find(events, node.name, &FencingEvent::node);
        at.add(
            cluster,
            cat(node.name,
                " is lost and not fenced yet",
                last != events.end() && !last->success ? " (the last attempt failed)" : "",
                ": its roles do not fail over until the node is known to be off"),
            cat("check the fencing device (pcs stonith history show ",
                node.name,
                "), or power the node off by hand and then: pcs stonith confirm ",
                node.name));
    }
}

void look_at_fencing(Situation& at)
{
    const auto fencing = view_fencing(at.view);
    if (!fencing.enabled) {
        at.add(
            cluster,
            "fencing is off (stonith-enabled=false): a lost host may keep accepting writes while "
            "another host is made writable",
            "configure a fencing device, then pcs property set stonith-enabled=true");
        return;
    }
    for (const auto& device : fencing.stopped) {
        at.add(
            cluster,
            cat("the fencing device ", device, " does not run"),
            cat("find the cause with crm_mon -1, then pcs resource cleanup ", device));
    }
    for (const auto& host : fencing.uncovered) {
        at.add(
            cluster,
            cat("no fencing device covers ",
                host,
                ": if that host is lost, its roles do not fail over"),
            cat("pcs stonith create power-", host, " ... pcmk_host_list=", host));
    }
    const auto& properties = at.view.configuration.properties;
    if (!fencing.configured && has_sbd(properties)) {
        at.add(
            cluster,
            cat("sbd runs, but the cluster does not wait for its watchdog (",
                watchdog_wait_name(properties),
                " is not set), and Pacemaker starts nothing"),
            "mmm_config apply, with \"watchdog\" in cluster.conf");
    } else if (!fencing.configured) {
        at.add(
            cluster,
            "no fencing device is configured: the roles of a lost host never fail over, and "
            "Pacemaker starts nothing",
            "pcs stonith create ...");
    }
}

void look_at_unmanaged(Situation& at)
{
    if (at.roles.cause == set_passive_cause) {
        at.add(
            cluster,
            "PASSIVE: the database and its roles are unmanaged, so the cluster does not start, "
            "stop or move them",
            "mmm_control set_active");
        return;
    }
    std::vector<std::string> named;
    for (const auto& instance : at.view.status.instances) {
        const auto& name = instance.collection.empty() ? instance.id : instance.collection;
        const bool ours = at.roles.has_resource(instance.id);
        const bool by_node =
            std::ranges::any_of(at.view.status.nodes, [&](const ClusterNode& node) {
                return node.maintenance && std::ranges::count(instance.nodes, node.name) > 0;
            });
        if (ours && !instance.managed && !by_node && std::ranges::count(named, name) == 0) {
            named.push_back(name);
            at.add(
                cluster,
                cat(name,
                    " is unmanaged (is-managed=false): the cluster does not start, stop or move "
                    "it"),
                cat("pcs resource manage ", name));
        }
    }
}

void look_at_maintenance(Situation& at)
{
    if (at.view.status.maintenance_mode) {
        at.add(
            cluster,
            "maintenance-mode=true: the cluster changes nothing, whatever happens",
            "pcs property set maintenance-mode=false");
    } else {
        look_at_unmanaged(at);
    }
    if (parse_boolean(at.property("stop-all-resources")).value_or(false)) {
        at.add(
            cluster,
            "stop-all-resources=true: every resource is stopped",
            "pcs property set stop-all-resources=false");
    }
    for (const auto& instance : at.view.status.instances) {
        if (instance.blocked) {
            at.add(
                cluster,
                cat("the resource ",
                    instance.id,
                    " is blocked on ",
                    join(instance.nodes, ", "),
                    ": an action failed, and the cluster is not allowed to retry it",
                    at.why_failed(instance.id, {})),
                cat("fix the cause, then pcs resource cleanup ", instance.id));
        }
    }
}

void look_at_database(Situation& at)
{
    const auto* definition = at.database();
    const auto target =
        definition == nullptr ? std::string{} : value_of(definition->meta, "target-role");
    const auto lower = to_lower(target);
    if (lower == "stopped" || lower == "slave" || lower == "unpromoted") {
        at.add(
            cluster,
            cat("the database is configured not to be ",
                lower == "stopped" ? "started" : "promoted",
                " (target-role=",
                target,
                ")"),
            cat("pcs resource enable ", at.roles.database_clone));
    }
}

/// Nothing is wrong yet for want of them.
void look_at_settings(Situation& at)
{
    for (auto& advice : setting_advice(at.view.configuration)) {
        at.add(cluster, std::move(advice.reason), std::move(advice.command));
    }
}

} // namespace

void explain_cluster(Situation& at)
{
    look_at_quorum(at);
    look_at_lost_nodes(at);
    look_at_fencing(at);
    look_at_maintenance(at);
    look_at_database(at);
    look_at_settings(at);
}

} // namespace mmm::model
