// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/needed_ports.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"

#include <map>

namespace mmm::config_tool {

namespace {

constexpr std::uint16_t pcsd_port = 2224;
constexpr std::uint16_t qnetd_port = 5403;
constexpr std::uint16_t corosync_port = 5405;
constexpr std::uint16_t transfer_port = 9989;

std::string port_text(const NeededPort& needed)
{
    return formatted("{}/{}", needed.port, needed.is_udp ? "udp" : "tcp");
}

} // namespace

std::string NeededPort::key() const
{
    return cat(from, " ", to, " ", port_text(*this));
}

std::vector<NeededPort> needed_ports(const model::MmmConfig& config)
{
    std::vector<NeededPort> ports;
    const auto nodes = model::nodes_of(config);
    const auto vote = model::third_vote_of(config);
    const bool uses_pcsd = config.top.given("cluster_password");
    for (const auto& from : nodes) {
        const auto add =
            [&](const auto& to, std::uint16_t port, std::string_view purpose, bool is_for_joining) {
                ports.push_back(
                    {from.name,
                     to.name,
                     to.address,
                     port,
                     port == corosync_port && is_for_joining,
                     purpose,
                     is_for_joining});
            };
        for (const auto& to : nodes) {
            if (to.name == from.name) {
                continue;
            }
            add(to, corosync_port, "Corosync", true);
            if (uses_pcsd) {
                add(to, pcsd_port, "pcs", true);
            }
            if (const auto* host = config.host(to.name);
                host != nullptr && config.host(from.name) != nullptr) {
                add(to,
                    static_cast<std::uint16_t>(host->number("mysql_port")),
                    "replication",
                    false);
                add(to, transfer_port, "copying data", false);
            }
        }
        if (vote && vote->kind == model::ThirdVote::Kind::quorum_device) {
            add(*vote, qnetd_port, "the quorum device", true);
            if (uses_pcsd) {
                add(*vote, pcsd_port, "pcs", true);
            }
        }
    }
    return ports;
}

std::vector<std::string> describe_closed_ports(const std::vector<NeededPort>& closed)
{
    std::map<std::string, std::vector<std::string>> callers;
    for (const auto& each : closed) {
        callers[formatted("port {} of {} ({})", port_text(each), each.to, each.purpose)].push_back(
            each.from);
    }
    std::vector<std::string> lines;
    lines.reserve(callers.size());
    for (const auto& [port, names] : callers) {
        lines.push_back(formatted(
            "{} cannot be reached from {}; open it in the firewall", port, join(names, ", ")));
    }
    return lines;
}

} // namespace mmm::config_tool
