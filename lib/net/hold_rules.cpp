// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// While the owned tables exist, `nft -f` rejects a file that contains them. A saved ruleset with
// the other mmm_ tables blocks the server's port until the cluster, or an operator, deletes them.
#include "lib/net/hold_rules.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::net {

namespace {

constexpr std::string_view corosync_ports = "udp dport 5404-5412 ";

std::string_view suffix_of(TableKind kind)
{
    return kind == TableKind::owned ? "_owned " : " ";
}

std::string hold_table(unsigned port, TableKind kind = TableKind::lasting)
{
    return cat(" inet mmm_hold_", port, suffix_of(kind));
}

std::string table_creation(const std::string& table, TableKind kind)
{
    return cat("add table", table, kind == TableKind::owned ? "{ flags owner; }\n" : "\n");
}

/// The owned copy comes second, so that the lasting table sees every sender.
std::string server_chains(const std::string& table, TableKind kind)
{
    const auto end = kind == TableKind::owned ? " priority 1; }\n" : " priority 0; }\n";
    return cat("add chain", table, "requests { type filter hook input", end) +
           cat("add chain", table, "answers { type filter hook output", end);
}

/// nftables refuses to delete a table that is not there.
std::string table_removal(const std::string& table, TableKind kind = TableKind::lasting)
{
    return cat(table_creation(table, kind), "delete table", table, "\n");
}

std::string lease_table(std::string_view family, unsigned port, TableKind kind)
{
    return cat(" ", family, " mmm_lease_", port, suffix_of(kind));
}

/// Replaces the elements of a set, which is created if necessary. This avoids "add element",
/// because libnftables then reads all interval sets of the site first, which can take seconds.
std::string refilled_set(
    const std::string& table,
    std::string_view name,
    std::string_view declaration,
    const std::vector<std::string>& elements)
{
    const auto set = cat("add set", table, name, " { ", declaration, ";");
    const auto rules = cat(set, " }\nflush set", table, name, "\n");
    return elements.empty() ? rules
                            : cat(rules, set, " elements = { ", join(elements, ", "), " }; }\n");
}

/// Returns no elements for a lifetime of zero, which nftables would take for "no timeout".
std::vector<std::string>
expiring(std::vector<std::string> elements, std::chrono::milliseconds lifetime)
{
    for (auto& element : elements) {
        element += cat(" timeout ", lifetime.count(), "ms");
    }
    return lifetime.count() > 0 ? elements : std::vector<std::string>();
}

/// A table's set `leased` has the `elements` for the time `left`.
std::string leased_set(
    const std::string& table,
    TableKind kind,
    std::string_view type,
    const std::vector<std::string>& elements,
    std::chrono::milliseconds left)
{
    return cat(table_creation(table, kind), "flush table", table, "\n") +
           refilled_set(
               table, "leased", cat("type ", type, "; flags timeout"), expiring(elements, left));
}

/// Corosync's own packets keep the set `talking` filled, so no program has to be awake. Nothing
/// fills it again once it has run empty. Only what arrives is dropped: if sending fails while knet
/// probes a link's MTU, that link works in one direction for 30 s, and the whole ring stands still.
std::string isolation_rules(const std::string& table, const Isolation& isolation)
{
    const auto in = cat("add rule", table, "requests ", corosync_ports);
    const auto out = cat("add rule", table, "answers ", corosync_ports);
    if (isolation.begins_now) {
        return cat(in, "drop\n");
    }
    constexpr std::string_view talking = "type inet_proto; flags dynamic, timeout";
    constexpr std::string_view watched = "type inet_proto; flags dynamic";
    if (isolation.after_silence.count() == 0) {
        return refilled_set(table, "watched", watched, {}); // later rules must not find it filled
    }
    const auto talks =
        cat("update @talking { meta l4proto timeout ", isolation.after_silence.count(), "ms }\n");
    auto rules = cat("add set", table, "talking { ", talking, "; }\n");
    rules += cat("add set", table, "watched { ", watched, "; }\n");
    if (isolation.restarts_timer) {
        rules =
            refilled_set(table, "talking", talking, expiring({"udp"}, isolation.after_silence)) +
            refilled_set(table, "watched", watched, {"udp"});
    }
    rules += cat(out, "meta l4proto @talking ", talks);
    rules += cat(out, "meta l4proto != @watched ", talks, out, "add @watched { meta l4proto }\n");
    return cat(rules, in, "meta l4proto @watched meta l4proto != @talking drop\n");
}

/// `first_rules` come before those that accept a leased host's packets.
std::string expiry_rules(
    const LeasedServer& server,
    std::chrono::milliseconds left,
    TableKind kind,
    const std::string& first_rules)
{
    const auto table = lease_table("inet", server.port, kind);
    const auto in = cat("add rule", table, "requests ");
    const auto out = cat("add rule", table, "answers ");
    auto rules = leased_set(table, kind, "nf_proto", {"ipv4", "ipv6"}, left);
    rules += server_chains(table, kind);
    rules += first_rules;
    rules += cat(in, "meta nfproto @leased accept\n", out, "meta nfproto @leased accept\n");
    rules += cat(in, "tcp dport ", server.port, " drop\n");
    rules += address_rules(in, "daddr", server.addresses, "drop");
    rules += cat(out, "tcp flags & rst == rst accept\n");
    rules +=
        cat(out, "tcp sport ", server.port, " drop\n", out, "tcp dport ", server.port, " drop\n");
    rules += server.user == 0 ? "" : cat(out, "meta skuid ", server.user, " drop\n");
    rules += address_rules(out, "saddr", server.addresses, "drop");

    const auto arp = lease_table("arp", server.port, kind);
    rules += leased_set(arp, kind, "ether_type", {"ip"}, left);
    rules += cat("add chain", arp, "answers { type filter hook output priority 0; }\n");
    rules += cat("add rule", arp, "answers arp ptype @leased accept\n");
    for (const auto& address : server.addresses) {
        if (address.family == Family::ipv4) {
            rules += cat("add rule", arp, "answers arp saddr ip ", to_text(address), " drop\n");
        }
    }
    return rules;
}

} // namespace

std::string hold_rules(const Hold& hold, TableKind kind)
{
    const auto table = hold_table(hold.port, kind);
    const auto in = cat("add rule", table, "requests ");
    const auto out = cat("add rule", table, "answers ");
    auto rules = table_creation(table, kind);
    rules += cat("add set", table, "senders { type inet_service; flags dynamic; size 65536; }\n");
    rules += server_chains(table, kind);
    rules += cat("flush table", table, "\n");
    std::vector ports_held{cat(hold.port)};
    if (hold.extra_port != 0) {
        ports_held.push_back(cat(hold.extra_port));
    }
    rules += refilled_set(
        table, "held", "type inet_service; flags timeout", expiring(ports_held, hold.lifetime));
    if (!hold.on_exempt.empty()) {
        const auto ports = port_set(hold.on_exempt);
        rules += cat(out, "tcp sport @held tcp dport ", ports, " tcp flags & rst == 0 drop\n");
        if (!hold.only && !hold.accepts_requests) {
            const auto statement =
                cat(in, "tcp dport @held tcp sport ", ports, " tcp flags & psh == psh ");
            rules += cat(statement, "add @senders { tcp sport }\n", statement, "drop\n");
        }
    }
    rules += address_rules(in, "saddr", hold.exempt, "accept");
    rules += address_rules(out, "daddr", hold.exempt, "accept");
    if (hold.only) {
        return hold.only->empty()
                   ? rules
                   : cat(rules, out, "tcp sport @held tcp dport ", port_set(*hold.only), " drop\n");
    }
    if (hold.accepts_requests) {
        return cat(rules, out, "tcp sport @held tcp flags & (rst | syn) == 0 drop\n");
    }
    // Resets pass, and the bare acknowledgements that ask for one.
    rules += cat(in, "tcp flags == ack meta length <= 72 accept\n");
    rules += cat(in, "tcp dport @held tcp flags & psh == psh add @senders { tcp sport }\n");
    rules += cat(in, "tcp dport @held drop\n");
    return cat(rules, out, "tcp sport @held tcp flags & rst == 0 drop\n");
}

std::string release_rules(unsigned port, TableKind kind)
{
    return table_removal(hold_table(port, kind), kind);
}

std::string list_senders_command(unsigned port)
{
    return cat("list set", hold_table(port), "senders\n");
}

std::string forget_senders_command(unsigned port)
{
    return cat("flush set", hold_table(port), "senders\n");
}

ClientPorts senders_in(std::string_view listing)
{
    const auto words = split(listing, " ,\t\n");
    ClientPorts senders;
    for (auto word = std::ranges::find(words, "elements"); word != words.end(); ++word) {
        if (const auto port = parse_number<std::uint16_t>(*word)) {
            senders.insert(*port);
        }
    }
    return senders;
}

std::string lease_rules(
    const LeasedServer& server,
    std::chrono::milliseconds left,
    const Isolation& isolation,
    TableKind kind)
{
    const auto table = lease_table("inet", server.port, kind);
    return expiry_rules(server, left, kind, isolation_rules(table, isolation));
}

std::string end_of_lease_rules(unsigned port, TableKind kind)
{
    return table_removal(lease_table("inet", port, kind), kind) +
           table_removal(lease_table("arp", port, kind), kind);
}

std::string list_lease_command(unsigned port)
{
    return cat("list set", lease_table("inet", port, TableKind::lasting), "leased\n");
}

std::string closed_port_rules(unsigned port)
{
    const auto table = cat(" inet mmm_parked_", port, " ");
    return table_creation(table, TableKind::owned) +
           cat("add chain", table, "in { type filter hook input priority -1; }\n") +
           cat("add rule", table, "in tcp dport ", port, " reject with tcp reset\n");
}

std::string stay_away_rules(unsigned port, std::chrono::milliseconds lifetime)
{
    const auto table = cat(" inet mmm_away_", port, " ");
    if (lifetime.count() == 0) {
        return table_removal(table);
    }
    auto rules = cat("add table", table, "\nflush table", table, "\n");
    rules +=
        refilled_set(table, "away", "type inet_proto; flags timeout", expiring({"udp"}, lifetime));
    rules += cat("add chain", table, "in { type filter hook input priority 0; }\n");
    return cat(rules, "add rule", table, "in meta l4proto @away ", corosync_ports, "drop\n");
}

std::string fence_rules(unsigned port, const std::vector<IpAddress>& fenced)
{
    const auto table = cat(" inet mmm_fenced_", port, " ");
    auto rules = table_removal(table);
    if (fenced.empty()) {
        return rules;
    }
    rules += cat("add table", table, "\n");
    rules += cat("add chain", table, "in { type filter hook input priority 0; }\n");
    rules += cat("add chain", table, "out { type filter hook output priority 0; }\n");
    const auto in = cat("add rule", table, "in tcp dport ", port, " ");
    rules += address_rules(
        cat(in, "tcp flags & syn == syn "), "saddr", fenced, "reject with icmpx type no-route");
    rules += address_rules(in, "saddr", fenced, "drop");
    return rules + address_rules(
                       cat("add rule", table, "out tcp dport ", port, " "),
                       "daddr",
                       fenced,
                       "reject with tcp reset");
}

} // namespace mmm::net
