// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/client_hold.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/net/lost_connections.h"
#include "lib/net/tcp_connections.h"

namespace mmm::mysql {

namespace {

constexpr const char* nft = "/usr/sbin/nft";

std::string hold_table(unsigned port)
{
    return cat("table inet mmm_hold_", port);
}

/// nft refuses to delete a table that is not there.
std::string without_hold(unsigned port)
{
    return cat("add ", hold_table(port), "\ndelete ", hold_table(port), "\n");
}

/// In both directions: no KILL gets in, and no OK gets out. Resets pass, and the bare
/// acknowledgements that ask for one. A renewal keeps the set of senders.
std::string hold_rules(
    unsigned port,
    unsigned extra_port,
    const std::vector<net::IpAddress>& exempt,
    const std::optional<net::ClientPorts>& only)
{
    const auto table = cat(" inet mmm_hold_", port, " ");
    const auto in = cat("add rule", table, "requests ");
    const auto out = cat("add rule", table, "answers ");
    auto rules = cat("add ", hold_table(port), "\n");
    rules += cat("add set", table, "held { type inet_service; flags timeout; }\n");
    rules += cat("add set", table, "senders { type inet_service; flags dynamic; size 65536; }\n");
    rules += cat("add chain", table, "requests { type filter hook input priority 0; }\n");
    rules += cat("add chain", table, "answers { type filter hook output priority 0; }\n");
    rules += cat("flush ", hold_table(port), "\nflush set", table, "held\n");
    for (const auto held : {port, extra_port}) {
        if (held != 0) {
            rules += cat(
                "add element", table, "held { ", held, " timeout ", hold_lifetime.count(), "s }\n");
        }
    }
    for (const auto& address : exempt) {
        const auto* protocol = address.family == net::Family::ipv4 ? "ip" : "ip6";
        rules += cat(in, protocol, " saddr ", net::to_text(address), " accept\n");
        rules += cat(out, protocol, " daddr ", net::to_text(address), " accept\n");
    }
    if (only) {
        return only->empty()
                   ? rules
                   : cat(rules, out, "tcp sport @held tcp dport ", net::port_set(*only), " drop\n");
    }
    rules += cat(in, "tcp flags == ack meta length <= 72 accept\n");
    rules += cat(in, "tcp dport @held tcp flags & psh == psh add @senders { tcp sport }\n");
    rules += cat(in, "tcp dport @held drop\n");
    return cat(rules, out, "tcp sport @held tcp flags & rst == 0 drop\n");
}

Result<> run_nft(const std::vector<std::string>& argv, Deadline deadline)
{
    const auto said = run_program(argv, deadline);
    RETURN_IF_ERROR(said);
    if (said->exit_status != 0) {
        const auto& complaint = said->standard_error;
        return Error{Errc::tool_failed, cat("nft: ", complaint.substr(0, complaint.find('\n')))};
    }
    return {};
}

} // namespace

Result<> hold_clients(
    unsigned port,
    unsigned extra_port,
    const std::vector<net::IpAddress>& exempt,
    const std::optional<net::ClientPorts>& only,
    Deadline deadline)
{
    return run_nft({nft, hold_rules(port, extra_port, exempt, only)}, deadline);
}

void reset_held_senders(unsigned port, Deadline deadline)
{
    const auto said =
        run_program({nft, cat("list set inet mmm_hold_", port, " senders")}, deadline);
    const auto words = split(said ? said->standard_output : "", " ,\t\n");
    net::ClientPorts senders;
    for (auto word = std::ranges::find(words, "elements"); word != words.end(); ++word) {
        senders.insert(parse_number<std::uint16_t>(*word).value_or(0));
    }
    auto kernel = net::TcpConnections::open();
    const auto present =
        kernel ? kernel->to_port(static_cast<std::uint16_t>(port)) : kernel.error();
    for (const auto& connection : present.value_or({})) {
        if (senders.contains(connection.remote.port)) {
            log::failure(kernel->end(connection));
        }
    }
    log::failure(run_nft({nft, cat("flush set inet mmm_hold_", port, " senders")}, deadline));
}

void wake_held_clients(unsigned port)
{
    auto kernel = net::TcpConnections::open();
    const auto present =
        kernel ? kernel->to_port(static_cast<std::uint16_t>(port), true) : kernel.error();
    // A live connection answers this with an acknowledgement, which ends the kernel's pause.
    log::failure(
        present ? net::reset_lost_connections(
                      net::clients_among(*present, {}), net::Holder::another_host)
                : present.error());
}

Result<> release_clients(unsigned port, Deadline deadline)
{
    return run_nft({nft, without_hold(port)}, deadline);
}

Result<> check_client_hold(unsigned port, Deadline deadline)
{
    return run_nft({nft, "--check", hold_rules(port, 0, {}, std::nullopt)}, deadline);
}

} // namespace mmm::mysql
