// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Quorum, fencing, maintenance and settings: what concerns the cluster as a whole.
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/fence_devices.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/cluster/setting_advice.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/tools/model/control/left_behind.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/findings/holdbacks.h"
#include "lib/tools/model/findings/rule.h"
#include "lib/tools/model/findings/silent_writer.h"

#include <algorithm>

namespace mmm::model {

namespace {

void check_readable(Review& at)
{
    if (!at.seen.unread.empty()) {
        at.add({"cluster", at.seen.unread, "pcs status, on this host and on another one"})
            .headline = "The state of the cluster could not be read on this host.";
    }
}

void check_queries(Review& at)
{
    if (const auto& why = at.seen.not_asked; !why.empty()) {
        at.add({"cluster", cat("the servers were not queried: ", why), at.seen.way_to_ask});
    }
}

void check_votes_known(Review& at)
{
    if (!at.seen.votes) {
        at.add(
            {"cluster",
             cat("the votes are unknown: ", at.seen.votes.error().message),
             "corosync-quorumtool, as root"});
    }
}

std::vector<std::string> offline_nodes(const Review& at)
{
    std::vector<std::string> names;
    for (const auto& node : at.view.status.nodes) {
        if (node.member && !node.online) {
            names.push_back(node.name);
        }
    }
    return names;
}

void check_quorum(Review& at)
{
    if (at.view.status.quorate) {
        return;
    }
    const auto missing = offline_nodes(at);
    const auto all = std::ranges::count_if(at.view.status.nodes, &ClusterNode::member);
    const std::string fact = "this part of the cluster has no quorum";
    const auto count = cat(all - std::ssize(missing), " of ", all, " nodes are online");
    const auto names = missing.empty() ? "" : cat("; missing: ", join(missing, ", "));
    const auto* effect =
        value_of(at.view.configuration.properties, "no-quorum-policy") == "ignore"
            ? "but keeps running because of no-quorum-policy=ignore: both parts may have a writer"
            : "so it starts and promotes nothing";
    auto& found = at.add(
        {"cluster",
         cat(fact, " (", count, names, "), ", effect),
         advise(
             "{}start the nodes that are down, or repair the network between the nodes "
             "(corosync-quorumtool)",
             missing.empty() ? NextStep()
                             : advise(
                                   "run {} on the missing nodes, which may be running; ",
                                   mention("mmm_control status")))});
    found.headline =
        at.may_miss_writer()
            ? "This host has no quorum, so it cannot know whether another host is the writer."
            : at.writer_but("the cluster has no quorum");
    found.shown = fact;
}

/// Fencing that is merely under way is no sign of a broken device.
std::string way_to_fenced(const ClusterFencing& fencing, const std::string& node)
{
    return formatted(
        "{}{}, or power the node off by hand and then: pcs stonith confirm {}",
        fencing.works() ? "wait for the fencing; if it does not finish, " : "",
        contains(fencing.only_by_lease, node)
            ? "see why its lease is not enough (grep fence_mmm_lease "
              "/var/log/pacemaker/pacemaker.log)"
            : formatted("check the fencing device (pcs stonith history show {})", node),
        node);
}

void check_lost_nodes(Review& at)
{
    // Without quorum Pacemaker fences nobody, and the lost nodes may be the ones that serve.
    if (!at.view.status.quorate &&
        value_of(at.view.configuration.properties, "no-quorum-policy") != "ignore") {
        return;
    }
    const auto fencing = view_fencing(at.view);
    for (const auto& node : at.view.status.nodes) {
        if (node.unclean && fencing.enabled) {
            at.add({"cluster",
                    formatted(
                        "{} is lost and has not been fenced yet{}; its roles cannot fail over "
                        "until it is",
                        node.name,
                        contains(fencing.failed, node.name) ? " (the last attempt failed)" : ""),
                    way_to_fenced(fencing, node.name)})
                .host = node.name;
        }
    }
}

/// A database host that is away has a finding of its own.
void check_votes(Review& at)
{
    const auto offline = offline_nodes(at);
    for (const auto& node : offline) {
        if (at.roles.find_host(node) == nullptr) {
            at.add({"cluster",
                    cat("the node ", node, " is offline, so its vote is missing"),
                    way_to_rejoin(node),
                    {"no_quorum"}})
                .host = node;
        }
    }
    const auto& votes = at.seen.votes;
    if (votes && votes->device > 0 && !votes->has_device_vote()) {
        at.add(
            {"cluster",
             "the quorum device does not vote",
             "corosync-qdevice-tool -s shows the connection to the device"});
    } else if (
        votes && offline.empty() && votes->present() < votes->expected && !is_writer_silent(at)) {
        at.add(
            {"cluster", "Corosync expects more votes than it has", to_run("corosync-quorumtool")});
    }
}

void add_uncovered_host(Review& at, const std::string& host)
{
    const auto& configuration = at.view.configuration;
    const auto other = resource_needing_power_fencing(at.view, *at.view.status.find_node(host));
    if (!other.empty() && std::ranges::any_of(configuration.resources, is_lease_device)) {
        at.add({"cluster",
                cat(host,
                    " cannot be fenced by its lease while the resource ",
                    other,
                    " runs there"),
                cat("add a power fencing device, or, if the resource may run twice for a moment: "
                    "pcs resource meta ",
                    other,
                    " requires=quorum")})
            .host = host;
        return;
    }
    const bool has_levels = !levels_of(configuration, host).empty();
    at.add({"cluster",
            cat(has_levels ? "no fencing level has devices that can switch off "
                           : "no fencing device covers ",
                host,
                ": if that host is lost, its roles do not fail over"),
            has_levels ? "correct the levels (pcs stonith config)" : way_to_fence(host)})
        .host = host;
}

void check_fencing_set_up(Review& at)
{
    const auto fencing = view_fencing(at.view);
    const auto& properties = at.view.configuration.properties;
    if (!fencing.enabled) {
        // Pacemaker 3 has a second name, which counts more.
        const auto* name =
            properties.contains("fencing-enabled") ? "fencing-enabled" : "stonith-enabled";
        const auto fact = cat("fencing is off (", name, "=false)");
        at.add({"cluster",
                cat(fact,
                    ": a lost host may keep accepting writes while another host is made writable"),
                advise(
                    "configure a fencing device, then {}",
                    mention("pcs property set {}=true", name))})
            .shown = fact;
        return;
    }
    const auto& configuration = at.view.configuration;
    if (const auto why = obstacle_to_lease(configuration);
        !why.empty() && std::ranges::any_of(configuration.resources, is_lease_device)) {
        at.add(
            {"cluster",
             cat("a lost host cannot be fenced by its lease, because ", why),
             "change that, or give each host a fencing device, and apply \"fence_by_lease no\""});
        return;
    }
    for (const auto& host : fencing.uncovered) {
        add_uncovered_host(at, host);
    }
    if (fencing.configured) {
        return;
    }
    auto& found = at.add(
        {"cluster",
         "no fencing device is configured: the roles of a lost host never fail over, and Pacemaker "
         "starts nothing",
         cat("for each node: ",
             way_to_fence(at.roles.hosts.empty() ? "NODE" : at.roles.hosts.front().name))});
    found.shown =
        "no fencing device is configured, and nothing starts without one: pcs stonith create ...";
    if (has_sbd(properties)) {
        found.cause =
            cat("sbd runs, but the cluster does not wait for its watchdog (",
                watchdog_wait_name(properties),
                " is not set), and Pacemaker starts nothing");
        found.next = "mmm_config apply, with \"watchdog\" in cluster.conf";
    }
}

/// Pacemaker spreads the devices anew when a node enters or leaves standby, as in a restart.
bool is_device_moving(const Review& at, const std::string& device)
{
    const auto restarts = [&](const Host& host) {
        return is_half_way(restart_mark_of(at.view, at.roles, host.name));
    };
    return at.why_failed(device).empty() &&
           (at.seen.is_at_work == true || std::ranges::any_of(at.roles.hosts, restarts));
}

void check_fence_devices(Review& at)
{
    const auto fencing = at.view.status.stonith_enabled ? view_fencing(at.view) : ClusterFencing();
    for (const auto& device : fencing.stopped) {
        const auto held = find_holdback(at.seen, device);
        if (!held && is_device_moving(at, device)) {
            continue;
        }
        at.add(
            {"cluster",
             cat("the fencing device ",
                 device,
                 " does not run",
                 held ? cat(": ", held->cause) : ""),
             held ? held->next
                  : advise(
                        "find the cause with crm_mon -1, then {}",
                        to_run("pcs stonith cleanup {}", device))});
    }
    for (const auto& [host, device] : fencing.misdirected) {
        at.add({"cluster",
                cat("the fencing device ",
                    device,
                    " could switch off the wrong machine: it controls one machine, which stands "
                    "for ",
                    host,
                    " and for another host"),
                "give each host a device with its own address or plug, and with "
                "pcmk_host_list=HOST (pcs stonith config)"})
            .host = host;
    }
    if (!fencing.on_own_power.empty()) {
        at.inform(
            {"cluster",
             cat("the only fencing device of ",
                 join(fencing.on_own_power, ", "),
                 " is the host's own controller: if both lose their power, there is no failover"),
             "add a watchdog (docs/fencing.md)"});
    }
    for (const auto& host : fencing.failed) {
        at.add({"cluster",
                cat("the last attempt to fence ", host, " failed"),
                way_after_failed_fencing(fencing, host),
                {"not_fenced"}})
            .host = host;
    }
}

void check_fencing_known(Review& at)
{
    const auto fencing = view_fencing(at.view);
    if (fencing.enabled && !fencing.unchecked.empty()) {
        at.add(
            {"cluster",
             cat("no device names ",
                 join(fencing.unchecked, ", "),
                 ", and Pacemaker's fencer has confirmed none in time"),
             "give each fencing device a pcmk_host_list or pcmk_host_map"});
    }
}

void check_passive(Review& at)
{
    if (at.view.status.maintenance_mode) {
        at.add(
            {"cluster",
             "maintenance-mode=true: the cluster manages nothing, and does not fail over",
             to_run("pcs property set maintenance-mode=false")});
    } else if (at.roles.cause == set_passive_cause) {
        at.add(
            {"cluster",
             "PASSIVE: the database and its roles are unmanaged, so the cluster does not start, "
             "stop or move them",
             to_run("mmm_control set_active")});
    } else {
        for (const auto& name : at.roles.unmanaged) {
            at.add(
                {"cluster",
                 cat(name,
                     " is unmanaged (is-managed=false): the cluster does not start, stop or move "
                     "it"),
                 to_run("pcs resource manage {}", name)});
        }
    }
}

void check_disabled(Review& at)
{
    if (parse_boolean(value_of(at.view.configuration.properties, "stop-all-resources")) == true) {
        at.add(
            {"cluster",
             "stop-all-resources=true: every resource is stopped",
             to_run("pcs property set stop-all-resources=false")});
    }
    const auto target = value_of(at.roles.definition.meta, "target-role");
    if (contains({"stopped", "slave", "unpromoted"}, to_lower(target))) {
        const auto* action = to_lower(target) == "stopped" ? "started" : "promoted";
        at.add(
            {"cluster",
             cat("the database is configured not to be ", action, " (target-role=", target, ")"),
             to_run("pcs resource enable {}", at.roles.database_clone)});
    }
}

void check_blocked(Review& at)
{
    for (const auto& each : at.view.status.instances) {
        if (each.blocked) {
            const auto fact = cat("resource ", each.id, " is blocked on ", join(each.nodes, ", "));
            at.add(
                  {"cluster",
                   cat("the ",
                       fact,
                       ": an action failed, and the cluster is not allowed to retry it",
                       at.why_failed(each.id)),
                   advise(
                       "fix the cause, then {}",
                       to_run("pcs resource cleanup {}", each.number ? each.collection : each.id))})
                .shown = cat(fact, " and needs an operator");
        }
    }
}

void check_cib_settings(Review& at)
{
    if (const auto& database = at.roles.definition;
        !database.clone.empty() && parse_boolean(value_of(database.meta, "notify")) != true &&
        std::ranges::none_of(at.roles.hosts, &Host::promoted)) {
        at.add(
              {"cluster",
               cat("no server starts, because ",
                   database.clone,
                   " lacks the meta attribute notify=true"),
               cat("crm_resource --resource ",
                   database.clone,
                   " --meta --set-parameter notify --parameter-value true && pcs resource cleanup ",
                   database.id)})
            .weight = Weight::warning;
    }
    for (const auto& advice : setting_advice(at.view.configuration)) {
        at.add({"cluster", advice.reason, advice.command});
    }
}

void check_alerts(Review& at)
{
    for (const auto& alert : at.view.configuration.alerts) {
        if (const auto names = unselected_attributes(alert, at.roles.database); !names.empty()) {
            at.add(
                {"cluster",
                 cat("the alert ", alert.id, " misses the events of ", join(names, ", ")),
                 to_run("mmm_config alerts")});
        }
    }
}

void check_versions(Review& at)
{
    if (const auto hosts = series_of_hosts(at.roles); are_mixed(hosts)) {
        at.add(
            {"cluster",
             cat("the servers have different major versions: ",
                 list_with_versions(hosts),
                 "; among equally healthy masters, a failover prefers the one with the oldest "
                 "version"),
             "finish the upgrade: the slaves first, the writer last"});
    }
}

void check_continue(Review& at)
{
    if (const auto& hosts = at.roles.without_replica.unconfirmed;
        !hosts.empty() && at.roles.without_replica.waits()) {
        at.add(
            {"cluster",
             cat("without_replica=continue is not in force, so commits would wait for a replica: "
                 "the setting is not confirmed by ",
                 join(hosts, ", ")),
             "start the server on each of those hosts, with GTIDs and this version of mmm-ha; if a "
             "node has no database, list it in the parameter voters"});
    }
}

} // namespace

std::vector<Rule> cluster_rules()
{
    using enum Weight;
    return {
        {"cluster_unreadable", unknown, check_readable, "Pacemaker does not answer on this node"},
        {"servers_not_queried", unknown, check_queries, "No account for the servers could be read"},
        {"votes_unknown", unknown, check_votes_known, "Corosync does not report its votes"},
        {"no_quorum",
         critical,
         check_quorum,
         "This part of the cluster has no quorum. Never force a promotion while the other hosts "
         "may be running"},
        {"not_fenced", warning, check_lost_nodes, "A lost node's fencing is running or has failed"},
        {"vote_missing", warning, check_votes, "A voter or the quorum device is away"},
        {"fencing_missing", warning, check_fencing_set_up, "Fencing is off, or lacks a device"},
        {"fencing_faulty",
         warning,
         check_fence_devices,
         "A device is stopped, has failed, or could switch off the wrong machine"},
        {"fencing_unknown",
         unknown,
         check_fencing_known,
         "A device does not report which hosts it can fence"},
        {"passive", warning, check_passive, "The cluster was told to change nothing"},
        {"database_disabled", warning, check_disabled, "The cluster was told to have no primary"},
        {"resource_blocked", warning, check_blocked, "A failed action waits for an operator"},
        {"setting_missing", advice, check_cib_settings, "Pacemaker lacks a documented setting"},
        {"alert_outdated", advice, check_alerts, "Some traps and hooks would never be sent"},
        {"mixed_versions", advice, check_versions, "The servers have different major versions"},
        {"continue_not_in_force",
         advice,
         check_continue,
         "`without_replica=continue` is not in effect, so commits would wait for a replica"},
    };
}

} // namespace mmm::model
