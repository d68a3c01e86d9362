// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/gate_rules.h"

#include "lib/base/cat.h"

#include <algorithm>

namespace mmm::net {

std::string address_rules(
    const std::string& start,
    std::string_view field,
    const std::vector<IpAddress>& addresses,
    std::string_view action)
{
    std::string rules;
    for (const auto& address : addresses) {
        const auto* protocol = address.family == Family::ipv4 ? "ip " : "ip6 ";
        rules += cat(start, protocol, field, " ", to_text(address), " ", action, "\n");
    }
    return rules;
}

bool GateScope::covers(const TcpConnection& connection) const
{
    const auto local = as_on_the_wire(connection.local).address;
    const auto remote = as_on_the_wire(connection.remote).address;
    if (port != 0 && port != connection.local.port) {
        return false;
    }
    return std::ranges::contains(leaving, local) || std::ranges::contains(staying, local) ||
           (!hosts.empty() && !std::ranges::contains(hosts, remote) && remote != local &&
            !is_loopback(remote));
}

std::string port_set(const ClientPorts& ports)
{
    std::string list;
    for (const auto port : ports) {
        list += cat(list.empty() ? "" : ",", port);
    }
    return cat("{ ", list, " }");
}

std::string gate_table(const std::string& name, const GateScope& scope)
{
    return cat(
        "add table inet ",
        name,
        " { flags owner; }\nadd chain inet ",
        name,
        " clients\nadd chain inet ",
        name,
        " arriving { type filter hook input priority 0; }\n",
        scope_rules(name, scope, {}));
}

std::string
scope_rules(const std::string& table, const GateScope& scope, const std::vector<IpAddress>& open)
{
    const auto rule = cat("add rule inet ", table, " arriving ");
    auto rules = cat("flush chain inet ", table, " arriving\n");
    if (scope.port != 0) {
        rules += cat(rule, "tcp dport != ", scope.port, " accept\n");
    }
    rules += address_rules(rule, "daddr", open, "accept");
    rules += address_rules(rule, "daddr", scope.leaving, "goto clients");
    rules += address_rules(rule, "daddr", scope.staying, "goto clients");
    if (!scope.hosts.empty()) {
        rules += address_rules(rule, "saddr", scope.hosts, "accept");
        rules += cat(rule, "meta iiftype != loopback goto clients\n");
    }
    return rules;
}

std::string passage_rules(const std::string& table, const GateScope& scope, const Passage& passage)
{
    const auto rule = cat("add rule inet ", table, " clients ");
    auto rules = cat("flush chain inet ", table, " clients\n");
    if (!passage.new_connections) {
        const auto attempt = cat(rule, "tcp flags & (syn | ack) == syn ");
        // A local client that connects from a leaving address could never reach the next host.
        rules += address_rules(attempt, "saddr", scope.leaving, "reject with tcp reset");
        rules += cat(attempt, "drop\n");
    }
    // The last segment of each statement has this flag, also with TLS.
    const auto statement = cat(rule, "tcp flags & psh == psh ");
    if (!passage.exceptions.empty()) {
        rules +=
            cat(statement,
                "tcp sport ",
                port_set(passage.exceptions),
                passage.statements ? " drop\n" : " accept\n");
    }
    return passage.statements ? rules : cat(rules, statement, "drop\n");
}

bool is_running_request(
    const TcpConnection& connection,
    std::chrono::milliseconds age,
    std::chrono::milliseconds patience)
{
    return age < 2 * patience && (connection.awaits_answer || connection.quiet < patience / 2);
}

} // namespace mmm::net
