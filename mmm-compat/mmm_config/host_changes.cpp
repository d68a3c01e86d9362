// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Without cluster_password, a host is added by hand: "pcs cluster node add HOST
// --no-watchdog-validation", "pcs node standby HOST", "mmm_config apply", "mmm_clone HOST".
#include "mmm-compat/mmm_config/host_changes.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/host/joining_mark.h"
#include "lib/model/server/durability.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/model/configuration/cluster_commands.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/fencing_devices.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

class HostChangePlanner {
public:
    HostChangePlanner(
        const model::MmmConfig& config,
        const RunningHosts& cluster,
        const model::ResourceSpec& database)
        : config_(config)
        , cluster_(cluster)
        , database_(database)
    {
    }

    HostChange plan(bool fencing_later) &&
    {
        for (const auto& host : config_.hosts) {
            const auto name = host.name();
            if (node(name) == nullptr && !config_.top.given("cluster_password")) {
                return {};
            }
            if (node(name) == nullptr || is_kept_off(name) || lacks_data(name) ||
                is_replaced(name)) {
                add({name, host.text("ip")}, fencing_later);
            }
        }
        bool has_removed = false;
        for (const auto& entry : split(parameter("host_map"), "; \t\r\n")) {
            const auto name = entry.substr(0, entry.find(':'));
            if (config_.host(name) == nullptr && node(name) != nullptr && !is_voter(name)) {
                remove(*node(name));
                has_removed = true;
            }
            if (config_.host(name) == nullptr && entry.contains(':')) {
                delete_secrets({name, entry.substr(name.size() + 1)});
            }
        }
        if (has_removed && change_.next.empty()) {
            change_.next = "next: run \"mmm_config host\" on each host to drop the accounts of the "
                           "removed host\n";
        }
        if (has_removed && config_.hosts.size() == 2 && !model::third_vote_of(config_)) {
            change_.lines.emplace_back(
                "  only two hosts remain, and they cannot distinguish a dead peer from a network "
                "failure; add a third vote (docs/fencing.md)");
        }
        return std::move(change_);
    }

private:
    void refuse(std::string_view why)
    {
        change_.obstacles.push_back(cat("cannot apply the configuration: ", why));
    }

    [[nodiscard]] std::string parameter(std::string_view name) const
    {
        const auto* value = model::find_pair(database_.parameters, name);
        return value == nullptr ? "" : *value;
    }

    [[nodiscard]] const model::ClusterNode* node(const std::string& name) const
    {
        const auto& nodes = cluster_.status.nodes;
        const auto found = std::ranges::find(nodes, name, &model::ClusterNode::name);
        return found == nodes.end() ? nullptr : &*found;
    }

    [[nodiscard]] bool is_voter(const std::string& name) const
    {
        const auto vote = model::third_vote_of(config_);
        return vote && vote->kind == model::ThirdVote::Kind::voter && vote->name == name;
    }

    static std::string ban_of(const std::string& name)
    {
        return cat(model::attribute_name("mmm-joining"), "-", name);
    }

    [[nodiscard]] bool is_kept_off(const std::string& name) const
    {
        return std::ranges::any_of(cluster_.configuration.constraints, [&](const auto& each) {
            return model::constraint_id(each) == ban_of(name);
        });
    }

    [[nodiscard]] bool lacks_data(const std::string& name) const
    {
        return std::ranges::any_of(cluster_.configuration.node_attributes, [&](const auto& each) {
            return each.first == name &&
                   model::find_pair(each.second, model::attribute_name("mmm-joining")) != nullptr;
        });
    }

    [[nodiscard]] bool is_replaced(const std::string& name) const
    {
        return contains(cluster_.new_machines, name);
    }

    [[nodiscard]] bool is_in_corosync(const std::string& name) const
    {
        return cluster::parse_corosync_file(cluster_.corosync).find_node(name) != nullptr;
    }

    /// The lost machine's disk may have the only copy of the last commits, until another host has
    /// proved that it has them.
    void check_replacement(const std::string& name)
    {
        if (node(name)->unclean) {
            refuse(formatted(
                "{0} is unreachable and has not been fenced; if you are sure that it is powered "
                "off, run: pcs stonith confirm {0}",
                name));
        } else if (std::ranges::none_of(config_.hosts, [&](const model::MmmValues& host) {
                       return runs_database(host.name(), !config_.top.given("source"));
                   })) {
            refuse(
                cat("a new ", name, " can join only while there is a writer; see mmm_control why"));
        }
    }

    /// Pacemaker can miss the removal that pcs has asked for.
    void take_out(const model::ClusterNode& host)
    {
        std::vector<std::string> argv{"pcs", "cluster", "node", "remove", host.name};
        if (has_absent_node()) {
            argv.emplace_back("--skip-offline");
        }
        if (!host.online) { // pcs would ask it about the quorum, to which it adds no vote
            argv.emplace_back("--force");
        }
        before(formatted("remove {} from the cluster", host.name), std::move(argv));
        before(
            cat("remove ", host.name, " from Pacemaker's list of nodes"),
            {"crm_node", "--force", "--remove", host.name});
    }

    void before(std::string what, std::vector<std::string> argv, std::string input = {})
    {
        change_.before.push_back({std::move(what), {std::move(argv), std::move(input)}});
    }

    /// pcs asks every node, and a cluster that was made by hand has not been introduced to it. On
    /// members that pcs knows, hacluster may have a password of the site's own.
    void authenticate(std::vector<model::NamedNode> nodes)
    {
        std::erase_if(nodes, [&](const model::NamedNode& each) {
            return is_in_corosync(each.name) && !is_replaced(each.name) &&
                   cluster_.known_hosts.contains(cat("\"", each.name, "\": {"));
        });
        if (!config_.top.given("cluster_password") || nodes.empty()) {
            return;
        }
        std::vector<std::string> argv{"pcs", "host", "auth", "-u", "hacluster"};
        for (const auto& each : nodes) {
            argv.push_back(each.name);
            argv.push_back(cat("addr=", each.address));
        }
        before(
            "authenticate pcs to the hosts (each needs \"mmm_config host\" first, or \"pcs host "
            "auth\" if its hacluster password differs)",
            std::move(argv),
            cat(config_.top.text("cluster_password"), "\n"));
    }

    void add(const model::NamedNode& host, bool fencing_later)
    {
        const auto& name = host.name;
        change_.joining.push_back(name);
        change_.lines.push_back(formatted(
            "+ host {} ({}): {}joins the cluster and gets a copy of the data; any existing tables "
            "are moved aside",
            name,
            host.address,
            is_replaced(name) ? "a new machine " : ""));
        if (is_replaced(name)) {
            check_replacement(name);
        }
        if (contains(split(parameter("masters"), ", "), name) !=
            (config_.host(name)->text("mode") == "master")) {
            tell_of_masters();
        }
        for (const auto& example : missing_devices(config_, cluster_.configuration)) {
            if (!fencing_later && example.ends_with(cat("=", name))) {
                refuse(formatted(
                    "no fencing device covers {}; create one, or add --fencing-later; for example: "
                    "{}",
                    name,
                    example));
            }
        }
        if (node(name) == nullptr || is_kept_off(name) || is_replaced(name)) {
            join_in_standby(host);
        }
        // mmm_clone ends the standby. An earlier version may have let the host become the writer.
        if (!runs_database(name, true)) {
            change_.after.push_back(
                {cat("copy the data to ", name),
                 {{"mmm_clone", "--database", database_.id, name}},
                 true});
        }
        change_.after.push_back(
            {cat("record that ", name, " has joined"),
             {{"crm_attribute",
               "--node",
               name,
               "--name",
               model::attribute_name("mmm-joining"),
               "--delete"}}});
    }

    /// Only a node can be in standby. Until then a constraint keeps the database off the host.
    void join_in_standby(const model::NamedNode& host)
    {
        const auto& name = host.name;
        auto reached = model::nodes_of(config_);
        std::erase_if(reached, [&](const model::NamedNode& each) {
            return each.name != name && node(each.name) != nullptr && !node(each.name)->online;
        });
        authenticate(reached);
        const auto ban = model::cib_element(
            model::LocationSpec{
                .id = ban_of(name),
                .resource = database_.outer_id(),
                .score = "-INFINITY",
                .node = name});
        if (!is_kept_off(name)) {
            before(
                formatted("prevent the database from starting on {}", name),
                {"cibadmin", "--create", "--scope", "constraints", "--xml-pipe"},
                ban);
        }
        if (is_replaced(name) && is_in_corosync(name)) {
            take_out(*node(name));
        }
        if (!is_in_corosync(name) || is_replaced(name)) {
            std::vector<std::string> argv{
                "pcs", "cluster", "node", "add", name, cat("addr=", host.address)};
            if (const auto watchdog = model::watchdog_of(config_)) {
                argv.push_back(cat("watchdog=", watchdog->device));
            }
            // Also without a watchdog in cluster.conf: the site may have enabled sbd itself.
            argv.emplace_back(without_watchdog_probe);
            if (has_absent_node()) {
                argv.emplace_back("--skip-offline");
            }
            before(formatted("add {} to the cluster", name), std::move(argv));
        }
        before(cat("start the cluster on ", name), {"pcs", "cluster", "start", name, "--wait=120"});
        before(cat("enable the cluster on ", name), {"pcs", "cluster", "enable", name});
        before(
            cat("put ", name, " into standby"),
            {"crm_attribute", "--node", name, "--name", "standby", "--update", "on"});
        before(
            cat("record that ", name, " has no data"),
            {"crm_attribute",
             "--node",
             name,
             "--name",
             model::attribute_name("mmm-joining"),
             "--update",
             std::string(model::awaits_data)});
        before(
            cat("allow the database to run on ", name),
            {"cibadmin", "--delete", "--scope", "constraints", "--xml-pipe"},
            ban);
    }

    [[nodiscard]] bool has_absent_node() const
    {
        return !std::ranges::all_of(cluster_.status.nodes, &model::ClusterNode::online);
    }

    [[nodiscard]] bool runs_database(const std::string& name, bool as_writer) const
    {
        return std::ranges::any_of(cluster_.status.instances, [&](const auto& each) {
            return each.id == database_.id && contains(each.nodes, name) &&
                   (!as_writer || each.role == model::InstanceRole::promoted);
        });
    }

    /// A host that joins has no data yet when the other one leaves.
    [[nodiscard]] bool leaves_no_replica() const
    {
        const auto serving = std::ranges::count_if(
            config_.hosts, [&](const auto& host) { return runs_database(host.name(), false); });
        const auto wanted = [&](std::string_view name) {
            return config_.top.given(name) ? config_.top.text(name) : parameter(name);
        };
        const auto waits = [](const std::string& durability, const std::string& without_replica) {
            const model::DurabilityParameters set{durability, without_replica};
            // The hosts count themselves again only after the removal.
            return model::commits_need_replica(set.wanted()) && !set.continue_with(3);
        };
        return serving < 2 && (waits(parameter("durability"), parameter("without_replica")) ||
                               waits(wanted("durability"), wanted("without_replica")));
    }

    void remove(const model::ClusterNode& host)
    {
        const auto& name = host.name;
        change_.lines.push_back(formatted(
            "- host {}: stop its server and remove it from the cluster; its data is kept", name));
        if (runs_database(name, true)) {
            refuse(formatted("{} is the writer; first run: mmm_control switchover", name));
        } else if (host.unclean) {
            refuse(formatted(
                "{0} is unreachable and has not been fenced; if you are sure that it is powered "
                "off, run: pcs stonith confirm {0}",
                name));
        } else if (is_called(cluster_.self, name)) {
            refuse(
                cat(name,
                    " is this host; run \"mmm_config apply\" on a host that stays in the cluster"));
        } else if (runs_database(name, false) && leaves_no_replica()) {
            refuse(
                cat("without ",
                    name,
                    " no replica would acknowledge commits, and with durability=lossless writes "
                    "would block; first add a host, or apply durability=available"));
        }
        if (contains(split(parameter("masters"), ", "), name)) {
            tell_of_masters();
        }
        auto known = model::nodes_of(config_);
        std::erase_if(known, [&](const auto& each) {
            return node(each.name) == nullptr || !node(each.name)->online;
        });
        for (const auto& entry : split(parameter("host_map"), "; \t\r\n")) {
            if (host.online && entry.starts_with(cat(name, ":"))) {
                known.push_back({name, entry.substr(name.size() + 1)});
            }
        }
        if (!is_in_corosync(name)) {
            before(
                cat("remove ", name, " from Pacemaker's list of nodes"),
                {"crm_node", "--force", "--remove", name});
            return;
        }
        authenticate(known);
        before(
            cat("put ", name, " into standby"),
            {"crm_attribute", "--node", name, "--name", "standby", "--update", "on"});
        before(
            formatted("wait for the server on {} to stop", name),
            {"crm_resource", "--wait", "--timeout=280"});
        take_out(host);
    }

    /// Not on a machine that stays in the cluster, under another name or as its third vote.
    void delete_secrets(const model::NamedNode& host)
    {
        auto staying = model::nodes_of(config_);
        if (const auto vote = model::third_vote_of(config_)) {
            staying.push_back({vote->name, vote->address});
        }
        if (!is_called(cluster_.self, host.name) &&
            std::ranges::none_of(staying, [&](const auto& each) {
                return each.name == host.name || each.address == host.address;
            })) {
            change_.lines.push_back(formatted(
                "- delete the cluster's passwords and keys on {}, if it is reachable over ssh",
                host.name));
            change_.leaving.push_back(host);
        }
    }

    void tell_of_masters()
    {
        change_.next =
            "the masters have changed, so their auto_increment settings must change; "
            "next: run \"mmm_config host\" on each host, then \"mmm_control restart --all\"\n";
    }

    const model::MmmConfig& config_;
    const RunningHosts& cluster_;
    const model::ResourceSpec& database_;
    HostChange change_;
};

} // namespace

HostChange
plan_host_change(const model::MmmConfig& config, const RunningHosts& cluster, bool fencing_later)
{
    const auto& resources = cluster.configuration.resources;
    const auto database =
        std::ranges::find(resources, model::database_id, &model::ResourceSpec::id);
    return database == resources.end() || database->agent != "ocf:mmm:mysql"
               ? HostChange()
               : HostChangePlanner(config, cluster, *database).plan(fencing_later);
}

Result<> run_steps(const std::vector<HostChange::Step>& steps, ThisHost& host)
{
    for (const auto& step : steps) {
        host.tell(step.what);
        auto done = host.run(step.command.argv, step.command.input);
        while (!done && step.only_watches && done.error().code == Errc::timeout) {
            done = host.run(step.command.argv, step.command.input);
        }
        if (!done) {
            return Error{
                done.error().code,
                cat("could not ",
                    step.what,
                    ": ",
                    done.error().message,
                    "; run \"mmm_config apply\" again to resume from this step")};
        }
    }
    return {};
}

} // namespace mmm::config_tool
