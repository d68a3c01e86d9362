// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Right after its own start, HAProxy may send writes to a read-only server (error 1290). A
// switchover does not drain the connections of an HAProxy that runs on a database host. Raise
// `timeout connect` if the round trip to the servers approaches 100 ms.
#include "lib/tools/model/mmm_files/haproxy_text.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace mmm::model {

namespace {

constexpr std::string_view haproxy_head =
    R"(# Made by "mmm_config haproxy". Each database host runs mmm-health.service.

global
    log stderr format short daemon notice
    user haproxy
    group haproxy
    maxconn 4000

defaults
    mode tcp
    log global
    # A host that is drained leaves new connections unanswered; they are tried again for 10 s.
    retries 100
    option redispatch 1
    option tcpka
    timeout connect 100ms
    timeout check 1s
    # As long as the servers' wait_timeout.
    timeout client 8h
    timeout server 8h
)";

std::string with_port(const std::string& address, std::string_view port)
{
    const bool is_ipv6 = address.contains(':');
    return is_ipv6 ? cat("[", address, "]:", port) : cat(address, ":", port);
}

std::string bind_line(const MmmConfig& config, const HaproxyPorts& ports, std::uint16_t port)
{
    if (ports.address) {
        return cat("    bind ", with_port(net::to_text(*ports.address), cat(port)), "\n");
    }
    const bool uses_ipv6 = std::ranges::any_of(
        config.hosts, [](const MmmValues& host) { return host.text("ip").contains(':'); });
    return uses_ipv6 ? cat("    bind [::]:", port, " v4v6\n") : cat("    bind :", port, "\n");
}

std::string server_lines(const MmmConfig& config, const std::vector<std::string>& names)
{
    std::string lines;
    for (const auto& host : config.hosts) {
        if (contains(names, host.name())) {
            const auto place = with_port(host.text("ip"), host.text("mysql_port"));
            lines += cat("    server ", host.name(), " ", place, "\n");
        }
    }
    return lines;
}

/// Those of the balanced roles; all hosts where there is no such role.
std::vector<std::string> reading_hosts(const MmmConfig& config)
{
    std::vector<std::string> names;
    for (const auto& role : config.roles) {
        if (role.text("mode") == "balanced") {
            const auto hosts = role.list("hosts");
            names.append_range(hosts);
        }
    }
    if (names.empty()) {
        for (const auto& host : config.hosts) {
            names.push_back(host.name());
        }
    }
    return names;
}

} // namespace

std::string haproxy_text(const MmmConfig& config, const HaproxyPorts& ports)
{
    const auto* writer = config.role(config.top.text("active_master_role"));
    return cat(
        haproxy_head,
        "\nlisten mmm-writer\n",
        bind_line(config, ports, ports.writer),
        "    option httpchk GET /primary\n"
        "    # A former writer gets no new connections, and ends its sessions itself.\n"
        "    http-check expect status 200 error-status L7OKC\n"
        "    # Clients wait for the first 200 of a new writer, so each host is asked often.\n"
        "    default-server check port ",
        ports.health,
        " inter 100ms downinter 50ms fall 3 rise 1 on-marked-down "
        "shutdown-sessions\n",
        server_lines(
            config, writer == nullptr ? std::vector<std::string>() : writer->list("hosts")),
        "    # While there is no writer, connections are tried here in vain, instead of being "
        "closed.\n"
        "    server no-writer 127.0.0.1:1 backup no-check\n"
        "\nlisten mmm-readers\n",
        bind_line(config, ports, ports.reader),
        "    balance leastconn\n"
        "    option httpchk GET /read-only\n"
        "    default-server check port ",
        ports.health,
        " inter 1s fastinter 500ms fall 3 rise 2 on-marked-down shutdown-sessions\n",
        server_lines(config, reading_hosts(config)));
}

} // namespace mmm::model
