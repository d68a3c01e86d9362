// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/manual_steps.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/config/option_file.h"
#include "lib/model/cluster/watchdog.h"
#include "lib/model/configuration/configuration_in_effect.h"
#include "lib/node/configured_settings.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/setup/account_look.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/leave_plan.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/fencing_devices.h"

#include <algorithm>
#include <map>

namespace mmm::config_tool {

namespace {

/// The lines NAME=VALUE of a file; a name alone has the value 1.
model::NameValues assignments_in(std::string text)
{
    std::erase_if(text, [](char c) { return c == '"' || c == '\'' || c == ' ' || c == '\t'; });
    model::NameValues values;
    for (const auto& line : split(text, "\r\n")) {
        const auto sign = line.find('=');
        values[line.substr(0, sign)] = sign == std::string::npos ? "1" : line.substr(sign + 1);
    }
    return values;
}

struct OutsideComparison {
    const model::MmmConfig& config;
    mysql::Settings running;
    cluster::CorosyncFile corosync;
    model::ClusterDifference& difference;

    void refuse(const auto&... words) { difference.obstacles.push_back(cat(words...)); }

    [[nodiscard]] bool has_link(const std::string& node, const std::string& address) const
    {
        const auto* const links = corosync.find_node(node);
        const auto wanted = net::parse_ip_address(address);
        return wanted && links != nullptr &&
               std::ranges::any_of(links->addresses, [&](const std::string& link) {
                   return net::parse_ip_address(link) == wanted;
               });
    }

    /// Corosync may have a network of its own. It has not if it uses a host's former address. A
    /// voter's former address is not stored, so there the other nodes tell.
    void compare_addresses()
    {
        const auto nodes = model::nodes_of(config);
        const auto matching = std::ranges::count_if(
            nodes, [&](const auto& node) { return has_link(node.name, node.address); });
        for (const auto& [name, address] : nodes) {
            const auto* const links = corosync.find_node(name);
            if (links == nullptr || has_link(name, address)) {
                continue;
            }
            const auto former = model::value_of(running.host_map, name);
            const auto known = join(links->addresses, ", ");
            const bool is_odd_one = matching + 1 == std::ssize(nodes);
            if (has_link(name, former) || (is_odd_one && config.host(name) == nullptr &&
                                           net::parse_ip_address(links->addresses.front()))) {
                refuse(
                    "cluster.conf gives ",
                    name,
                    " the address ",
                    address,
                    ", but Corosync has ",
                    known,
                    ", and the host would be fenced when it loses that address; first: pcs cluster "
                    "node remove ",
                    name,
                    ", give the machine its address, then pcs cluster node add ",
                    name,
                    " addr=",
                    address,
                    " ",
                    without_watchdog_probe,
                    " (all steps: docs/runbooks.md, \"Another address for a host\")");
            } else if (is_odd_one || (!former.empty() && former != address)) {
                difference.notes.push_back(cat("stays: Corosync reaches ", name, " at ", known));
            }
        }
    }

    void compare_name()
    {
        const auto& name = corosync.cluster_name;
        if (config.top.given("cluster_name") && config.top.text("cluster_name") != name) {
            refuse(
                "a running cluster cannot be renamed; write \"cluster_name ",
                name,
                "\" into cluster.conf, or stop the cluster and change the name in corosync.conf on "
                "all nodes");
        }
    }

    void compare_quorum_device()
    {
        const auto vote = model::third_vote_of(config);
        const auto& device = corosync.quorum_device;
        if (!vote || vote->kind != model::ThirdVote::Kind::quorum_device) {
            if (!device.empty()) {
                difference.notes.push_back(
                    cat("stays: the quorum device ",
                        device,
                        "; to remove it: pcs quorum device remove"));
            }
        } else if (device != vote->address && !is_called(device, vote->name)) {
            refuse(
                "Corosync does not use the quorum device ",
                vote->address,
                "; first: ",
                device.empty() ? "" : "pcs quorum device remove, ",
                "\"mmm_config host\" on ",
                vote->name,
                ", then mmm_config cluster");
        }
    }

    void compare_voter(const model::ClusterConfiguration& current)
    {
        const auto vote = model::third_vote_of(config);
        const auto voter = vote && vote->kind == model::ThirdVote::Kind::voter ? vote->name : "";
        if (vote && !voter.empty() && corosync.find_node(voter) == nullptr) {
            refuse(
                "the voter ",
                voter,
                " is not a node; first: \"mmm_config host\" on it, pcs host auth ",
                voter,
                " addr=",
                vote->address,
                ", then pcs cluster node add ",
                voter,
                " addr=",
                vote->address,
                " --start --enable ",
                without_watchdog_probe);
        }
        for (const auto& place : current.locations) {
            if (place.id == cat("mmm-hosts-", model::database_id, "-", place.node) &&
                place.node != voter && corosync.find_node(place.node) != nullptr) {
                refuse(
                    place.node,
                    " is no voter in cluster.conf, but still a node; first: pcs cluster node "
                    "remove ",
                    place.node);
            }
        }
    }

    void compare_watchdog(ThisHost& host, const model::NameValues& properties)
    {
        const auto wish = model::watchdog_of(config);
        if (!wish && model::fences_by_watchdog(properties)) {
            difference.notes.emplace_back(
                "stays: fencing by watchdog; to end it: pcs stonith sbd disable, remove the "
                "watchdog's fencing levels, and restart the cluster");
        }
        if (!wish || !model::has_sbd(properties)) {
            return;
        }
        const auto sbd = assignments_in(
            host.read("/etc/default/sbd").value_or(host.read("/etc/sysconfig/sbd").value_or("")));
        const auto differs = [&](const char* name, const std::string& value) {
            return sbd.contains(name) && sbd.at(name) != value;
        };
        if (differs("SBD_WATCHDOG_DEV", wish->device) ||
            (config.top.given("watchdog_timeout") &&
             differs("SBD_WATCHDOG_TIMEOUT", cat(wish->timeout.count())))) {
            refuse(
                "sbd cannot change its watchdog or time-out while it runs; first: \"mmm_config "
                "host\" on each node, which checks the device, pcs cluster stop "
                "--all, pcs stonith sbd enable watchdog=",
                wish->device,
                " SBD_WATCHDOG_TIMEOUT=",
                wish->timeout.count(),
                " ",
                without_watchdog_probe,
                ", pcs cluster start --all");
        }
    }

    /// The cluster would restart all servers, and find them at neither place.
    /// Version 0.6.0 has written that line for two hosts, without being asked.
    void question_durability()
    {
        if (config.top.text("durability") == "available") {
            difference.notes.emplace_back(
                "stays: durability available, with which a failover can lose the last commits; to "
                "lose none, write \"durability lossless\" into cluster.conf, and for two hosts "
                "\"without_replica continue\"");
        }
    }

    void compare_places(const model::ResourceDefinition& database)
    {
        const auto& host = config.hosts.front();
        const bool moves_data = host.given("mysql_datadir") &&
                                trim(host.text("mysql_datadir"), "/") != trim(running.datadir, "/");
        if ((moves_data || host.text("mysql_port") != cat(running.port)) &&
            to_lower(model::value_of(database.meta, "target-role")) != "stopped") {
            refuse(
                moves_data ? "mysql_datadir" : "mysql_port",
                " can only change while all servers are stopped: pcs resource disable --wait ",
                database.clone,
                ", ",
                moves_data ? "move the data and set datadir" : "set port",
                " in the option file on each host, mmm_config apply, pcs resource enable ",
                database.clone);
        }
    }

    void compare_password(ThisHost& host, const std::string& path, const model::MmmAccount& account)
    {
        auto groups = config::parse_option_file(host.read(path).value_or("")).value_or({});
        if (groups[account.user]["password"] != account.password) {
            refuse(
                path,
                " lacks the password that cluster.conf has for ",
                account.user,
                "; first: \"mmm_config host\" on each host, beginning with the writer");
        }
    }

    void compare_accounts(ThisHost& host)
    {
        if (host.read(passwords_path(config)).value_or("").empty()) {
            return; // a voter has no file of passwords
        }
        for (const auto& account : model::mmm_accounts(config).accounts) {
            compare_password(host, passwords_path(config), account);
        }
        if (config.top.given("monitoring_password")) {
            compare_password(host, monitor_path, monitoring_account(config));
        }
    }

    void compare_logins(ThisHost& host)
    {
        if (lacks_authority(config, host)) {
            refuse(
                "tls_secret is new to this host; first: \"mmm_config host\" on each host, then "
                "mmm_control restart --all");
        }
        if (const auto names = names_without_certificate(config, host); !names.empty()) {
            refuse(formatted(
                "the certificate lacks {}; first: \"mmm_config host\" on each host",
                join(names, ", ")));
        }
        const auto recorded = recorded_account_addresses(host);
        for (const auto& address : config.top.list("account_addresses")) {
            if (!recorded.empty() && !contains(recorded, as_account_host(address))) {
                refuse(
                    "there are no accounts for ",
                    address,
                    "; first: \"mmm_config host\" on each host");
            }
        }
        AccountUse use;
        for (const auto& [name, address] : running.host_map) {
            use.running_addresses.push_back(address);
        }
        for (const auto& address : recorded) {
            if (!contains(member_addresses(config, use), address)) {
                difference.notes.push_back(
                    cat("stays: the accounts for ",
                        address,
                        "; \"mmm_config host\" on each host drops them"));
            }
        }
    }

    void compare_settings(const model::NameValues& settings, bool hosts_get_prepared)
    {
        const auto differs = [&](const char* name) {
            return parse_boolean(config.top.text(name)) !=
                   parse_boolean(model::value_of(settings, name)).value_or(false);
        };
        for (const auto* name : {"sync_relay_log", "skip_name_resolve"}) {
            if (config.top.given(name) && differs(name) && !hosts_get_prepared) {
                refuse(
                    name,
                    " is a setting of the servers; first: \"mmm_config host\" on each host, then "
                    "mmm_control restart --all");
            }
        }
        if (settings.contains("gtid_mode") && differs("gtid_mode")) {
            refuse(
                "gtid_mode must change on all servers together; first: mmm_config leave, change "
                "it as MySQL's manual says, then \"mmm_config host\" on each host");
        }
        const auto id = parse_number<std::int64_t>(model::value_of(settings, "server_id"));
        if (id && *id < config.top.number("first_server_id")) {
            difference.notes.push_back(
                cat("stays: server_id ", *id, "; first_server_id only numbers new servers"));
        }
    }
};

} // namespace

void add_manual_steps(
    const Wanted& wanted,
    const model::ClusterDescription& current,
    ThisHost& host,
    model::ClusterDifference& difference,
    bool hosts_get_prepared)
{
    const auto installation = find_installation(host);
    const auto path = installation ? find_settings_path(host, *installation) : installation.error();
    const auto settings = path ? host.read(*path).value_or("") : "";
    const auto configuration = model::in_effect(current);
    if (find_hand_over(configuration) != nullptr) {
        difference.obstacles.emplace_back(
            "the servers are being handed back to systemd; first finish that: mmm_config leave");
    } else if (is_plain_replication(settings) && !hosts_get_prepared) {
        difference.obstacles.emplace_back(
            "the servers have been handed back to systemd; first: "
            "\"mmm_config host\" on each host");
    }
    const auto database = std::ranges::find(
        configuration.resources, model::database_id, &model::ResourceDefinition::id);
    if (database == configuration.resources.end() || database->agent != "ocf:mmm:mysql") {
        return;
    }
    OutsideComparison outside{
        wanted.config,
        mysql::configured_settings(*database),
        cluster::parse_corosync_file(host.read(corosync_path).value_or("")),
        difference};
    if (!outside.corosync.nodes.empty()) {
        outside.compare_addresses();
        outside.compare_name();
        outside.compare_quorum_device();
        outside.compare_voter(configuration);
    }
    outside.compare_watchdog(host, configuration.properties);
    outside.question_durability();
    outside.compare_places(*database);
    if (!hosts_get_prepared) {
        outside.compare_accounts(host);
        outside.compare_logins(host);
    }
    if (!settings.empty()) {
        outside.compare_settings(assignments_in(settings), hosts_get_prepared);
    }
}

} // namespace mmm::config_tool
