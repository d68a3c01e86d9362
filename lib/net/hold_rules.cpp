// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/hold_rules.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::net {

namespace {

std::string hold_table(unsigned port)
{
    return cat(" inet mmm_hold_", port, " ");
}

} // namespace

std::string hold_rules(const Hold& hold)
{
    const auto table = hold_table(hold.port);
    const auto in = cat("add rule", table, "requests ");
    const auto out = cat("add rule", table, "answers ");
    auto rules = cat("add table", table, "\n");
    rules += cat("add set", table, "held { type inet_service; flags timeout; }\n");
    rules += cat("add set", table, "senders { type inet_service; flags dynamic; size 65536; }\n");
    rules += cat("add chain", table, "requests { type filter hook input priority 0; }\n");
    rules += cat("add chain", table, "answers { type filter hook output priority 0; }\n");
    rules += cat("flush table", table, "\nflush set", table, "held\n");
    for (const auto held : {hold.port, hold.extra_port}) {
        if (held != 0) {
            rules += cat(
                "add element", table, "held { ", held, " timeout ", hold.lifetime.count(), "s }\n");
        }
    }
    if (!hold.on_exempt.empty()) {
        const auto ports = port_set(hold.on_exempt);
        rules += cat(out, "tcp sport @held tcp dport ", ports, " tcp flags & rst == 0 drop\n");
        if (!hold.only) {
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
    // Resets pass, and the bare acknowledgements that ask for one.
    rules += cat(in, "tcp flags == ack meta length <= 72 accept\n");
    rules += cat(in, "tcp dport @held tcp flags & psh == psh add @senders { tcp sport }\n");
    rules += cat(in, "tcp dport @held drop\n");
    return cat(rules, out, "tcp sport @held tcp flags & rst == 0 drop\n");
}

std::string release_rules(unsigned port)
{
    // nftables refuses to delete a table that is not there.
    return cat("add table", hold_table(port), "\ndelete table", hold_table(port), "\n");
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

} // namespace mmm::net
