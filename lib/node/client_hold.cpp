// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/client_hold.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"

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

/// In both directions: no KILL gets in, and no OK gets out.
std::string
hold_rules(unsigned port, unsigned extra_port, const std::vector<net::IpAddress>& exempt)
{
    std::string in = "chain requests { type filter hook input priority 0;\n";
    std::string out = "chain answers { type filter hook output priority 0;\n";
    for (const auto& address : exempt) {
        const auto* protocol = address.family == net::Family::ipv4 ? "ip" : "ip6";
        in += cat(protocol, " saddr ", net::to_text(address), " accept\n");
        out += cat(protocol, " daddr ", net::to_text(address), " accept\n");
    }
    in += "tcp dport @held drop\n}\n";
    out += "tcp sport @held drop\n}\n";
    const auto lifetime = cat(" timeout ", hold_lifetime.count(), "s");
    const auto elements =
        cat(port, lifetime, extra_port == 0 ? "" : cat(", ", extra_port, lifetime));
    const auto set =
        cat("set held { type inet_service; flags timeout; elements = { ", elements, " }; }\n");
    return cat(without_hold(port), hold_table(port), " {\n", set, in, out, "}\n");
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
    const std::vector<net::IpAddress>& exempt,
    Deadline deadline,
    unsigned extra_port)
{
    return run_nft({nft, hold_rules(port, extra_port, exempt)}, deadline);
}

Result<> release_clients(unsigned port, Deadline deadline)
{
    return run_nft({nft, without_hold(port)}, deadline);
}

Result<> check_client_hold(unsigned port, Deadline deadline)
{
    return run_nft({nft, "--check", hold_rules(port, 0, {})}, deadline);
}

} // namespace mmm::mysql
