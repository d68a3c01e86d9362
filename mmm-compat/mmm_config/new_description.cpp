// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/new_description.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

std::string names_of(const std::vector<NamedHost>& hosts)
{
    std::vector<std::string> names;
    std::ranges::transform(hosts, std::back_inserter(names), &NamedHost::name);
    return join(names, ", ");
}

/// Two masters name each other, as MMM wants it.
std::string peer_line(const std::vector<NamedHost>& masters, const NamedHost& host)
{
    if (masters.size() != 2) {
        return "";
    }
    const auto& peer = masters[masters.front() == host ? 1 : 0];
    return cat("    peer    ", peer.name, "\n");
}

std::string host_section(const NamedHost& host, std::string_view mode, std::string_view peer)
{
    return cat(
        "\n<host ",
        host.name,
        ">\n    ip      ",
        host.address,
        "\n    mode    ",
        mode,
        "\n",
        peer,
        "</host>\n");
}

std::string role_section(
    std::string_view role,
    std::string_view hosts,
    const std::vector<std::string>& addresses,
    std::string_view mode)
{
    return cat(
        "\n<role ",
        role,
        ">\n    hosts   ",
        hosts,
        addresses.empty() ? "" : cat("\n    ips     ", join(addresses, ", ")),
        "\n    mode    ",
        mode,
        "\n</role>\n");
}

std::string lossless_text(const NewCluster& cluster, const DurabilityChoice& chosen)
{
    if (chosen.durability != model::Durability::lossless) {
        return {};
    }
    return cat(
        R"(

# wait: writes wait while no replica is there.
# continue: the writer goes on alone, and there is no failover until a replica has caught up.
)",
        chosen.continues_alone    ? "without_replica         continue"
        : cluster.without_replica ? "without_replica         wait"
                                  : "#without_replica        wait",
        R"(

# on: after a power cut of all hosts the others can take over from a writer that never returns.
# That costs most of the throughput, unless the disks have protected caches.
#sync_relay_log         on)");
}

} // namespace

Result<NamedHost> parse_named_host(const std::string& text)
{
    const auto sign = text.find('=');
    const auto name = std::string(trim(std::string_view(text).substr(0, sign)));
    const auto address = sign == std::string::npos
                             ? std::string()
                             : std::string(trim(std::string_view(text).substr(sign + 1)));
    if (name.empty() || address.empty()) {
        return Error{
            Errc::bad_parameter,
            cat("host \"", text, "\" has no name or no address; write it like M1=192.168.0.65")};
    }
    return NamedHost{name, address};
}

DurabilityChoice suitable_durability(const NewCluster& cluster, std::size_t hosts)
{
    const auto durability = cluster.durability.value_or(model::Durability::lossless);
    const bool continues = cluster.without_replica
                               ? cluster.without_replica == model::WithoutReplica::go_on
                               : hosts <= 2 && !cluster.is_without_gtid;
    return {durability, continues && durability == model::Durability::lossless};
}

std::string open_choice_of_durability(const NewCluster& cluster, std::size_t hosts)
{
    return hosts <= 2 && cluster.is_without_gtid && !cluster.durability
               ? "two hosts without GTIDs must choose: with --durability lossless writes wait "
                 "while the other host is down, and with --durability available a failover can "
                 "lose the last commits"
               : "";
}

std::string cluster_name_after(std::string_view first_master)
{
    constexpr std::size_t longest = 32;
    auto name = cat("mmm-", first_master).substr(0, longest);
    for (char& c : name) {
        const bool is_allowed =
            (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
        c = is_allowed ? c : '-';
    }
    return name;
}

std::string cluster_name_text(const NewCluster& cluster)
{
    if (cluster.name.empty()) {
        return {};
    }
    return cat(
        "\n# \"mmm_config cluster\" gives a new cluster this name.\ncluster_name            ",
        cluster.name,
        "\n");
}

std::string votes_and_fencing_text(const NewCluster& cluster)
{
    std::string text;
    if (cluster.max_silence) {
        text += cat(
            "\n# A host that is silent for more seconds is fenced. Virtual machines may need 10.\n"
            "max_silence             ",
            *cluster.max_silence,
            "\n");
    }
    if (const auto& device = cluster.quorum_device) {
        text +=
            cat("\n# The third vote: a machine with corosync-qnetd.\nquorum_device           ",
                device->name,
                "=",
                device->address,
                "\n");
    }
    if (const auto& voter = cluster.voter) {
        text +=
            cat("\n# The third vote: a node without a database.\nvoter                   ",
                voter->name,
                "=",
                voter->address,
                "\n");
    }
    if (!cluster.watchdog.empty()) {
        text += cat(
            "\n# Fencing: sbd resets a host that has lost its cluster.\nwatchdog                ",
            cluster.watchdog,
            "\n");
    }
    if (cluster.watchdog_timeout) {
        text += cat("watchdog_timeout        ", *cluster.watchdog_timeout, "\n");
    }
    return text;
}

std::string tls_secret_text(const NewPasswords& passwords)
{
    if (passwords.tls.empty()) {
        return {};
    }
    return cat(
        "\n# The servers' certificates are signed with it.\ntls_secret              ",
        passwords.tls,
        "\n");
}

std::string rebuild_text(const NewCluster& cluster)
{
    return cat(
        "\n# auto: the cluster gives a broken replica new data when that is safe. manual: you type "
        "mmm_clone.\n",
        cluster.rebuild.empty() ? "#rebuild                auto"
                                : cat("rebuild                 ", cluster.rebuild),
        "\n");
}

std::string source_text(const NewCluster& cluster)
{
    if (cluster.source.empty()) {
        return cluster.is_without_gtid
                   ? "\n# As the servers have it.\ngtid_mode               off\n"
                   : "";
    }
    return cat(
        "\n# All hosts follow this server while the cluster is a standby (mmm_site).\n"
        "source                  ",
        cluster.source,
        "\n# The source and its replicas have other ids.\nfirst_server_id         101\n",
        cluster.is_without_gtid ? "# As the source.\ngtid_mode               off\n" : "");
}

std::string description_text(const NewCluster& cluster, const NewPasswords& passwords)
{
    auto all = cluster.masters;
    all.append_range(cluster.slaves);
    const auto chosen = suitable_durability(cluster, all.size());
    auto text =
        cat("# The cluster of ",
            names_of(all),
            R"(, in the grammar of MySQL-MMM's files. Every host has the same
# file. It holds passwords: only root may read it.

active_master_role      writer

# lossless: a commit counts when a second host has it, and a failover loses none.
# available: writes go on without a replica, and a failover may lose the last ones.
durability              )",
            model::to_text(chosen.durability),
            lossless_text(cluster, chosen),
            R"(

# Of the user hacluster, by which pcs gets to the hosts.
cluster_password        )",
            passwords.cluster,
            "\n",
            tls_secret_text(passwords),
            passwords.monitoring.empty() ? ""
                                         : cat("\n# Of the account with which the monitoring asks "
                                               "the servers.\nmonitoring_password     ",
                                               passwords.monitoring,
                                               "\n"),
            rebuild_text(cluster),
            cluster_name_text(cluster),
            votes_and_fencing_text(cluster),
            source_text(cluster),
            R"(
<monitor>
    # So many seconds after a failure a host serves again by itself. 0: "mmm_control set_online HOST" decides.
    auto_set_online     1
</monitor>

<host default>
    agent_user              mmm_agent
    agent_password          )",
            passwords.agent,
            R"(
    replication_user        mmm_replication
    replication_password    )",
            passwords.replication,
            "\n",
            cluster.places,
            "</host>\n");
    for (const auto& host : cluster.masters) {
        text += host_section(host, "master", peer_line(cluster.masters, host));
    }
    for (const auto& host : cluster.slaves) {
        text += host_section(host, "slave", "");
    }
    const auto writer =
        cluster.writer.empty() ? std::vector<std::string>() : std::vector{cluster.writer};
    text += role_section("writer", names_of(cluster.masters), writer, "exclusive");
    if (!cluster.readers.empty()) {
        text += role_section("reader", names_of(all), cluster.readers, "balanced");
    }
    return text;
}

} // namespace mmm::config_tool
