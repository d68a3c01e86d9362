// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Until its first restart, a server that was taken over still belongs to its masked systemd unit.
// If it crashes, the cluster restarts it, and systemd lists the unit as failed until `systemctl
// reset-failed mariadb` is run.
//
// A VIP of MMM or keepalived is lost if its host reboots after that manager was stopped and before
// `apply` has finished.
#include "lib/tools/setup/host_hand_over.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/interim_settings.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

struct ShownAddress {
    std::string interface;
    net::IpAddress address;
    unsigned prefix = 0;
};

std::vector<ShownAddress> addresses_in(std::string_view shown)
{
    std::vector<ShownAddress> found;
    for (const auto& line : split(shown, "\n")) {
        const auto words = split(line, " \t/"); // "2: eth0 inet 192.168.0.65/24 brd ..."
        constexpr std::size_t place = 3;
        const auto address =
            words.size() > place + 1 ? net::parse_ip_address(words[place]) : std::nullopt;
        if (address && words[1] != "lo") {
            found.push_back(
                {words[1], *address, parse_number<unsigned>(words[place + 1]).value_or(0)});
        }
    }
    return found;
}

bool is_among(const ShownAddress& shown, const std::vector<std::string>& addresses)
{
    return std::ranges::any_of(addresses, [&](const std::string& text) {
        return net::parse_ip_address(text) == shown.address;
    });
}

bool runs_or_starts_at_boot(ThisHost& host, const std::string& unit)
{
    return host.run({"systemctl", "is-active", "--quiet", unit}) ||
           host.run({"systemctl", "is-enabled", "--quiet", unit});
}

} // namespace

std::vector<std::string> other_managers(ThisHost& host, const std::vector<std::string>& addresses)
{
    std::vector<std::string> lines;
    for (const auto* unit : {"mysql-mmm-monitor", "mysql-mmm-agent"}) {
        if (runs_or_starts_at_boot(host, unit)) {
            lines.push_back(
                cat(unit,
                    " runs or is enabled; end MMM's monitor first, then its agents: systemctl "
                    "disable --now ",
                    unit));
        }
    }
    const auto is_in_keepalived = [&](const std::string& address) {
        return host.run({"grep", "-rqwF", "-e", address, "/etc/keepalived"}).has_value();
    };
    if (runs_or_starts_at_boot(host, "keepalived") &&
        std::ranges::any_of(addresses, is_in_keepalived)) {
        lines.emplace_back(
            "keepalived runs or is enabled, with an address of the cluster; end it on the primary "
            "last, and so that the address stays: systemctl disable keepalived; systemctl kill "
            "--signal=KILL keepalived");
    }
    return lines;
}

Result<std::vector<std::string>>
held_addresses(ThisHost& host, const std::vector<std::string>& addresses)
{
    const auto shown = host.run({"ip", "-oneline", "address", "show"});
    RETURN_IF_ERROR(shown);
    std::vector<std::string> held;
    for (const auto& each : addresses_in(*shown)) {
        if (is_among(each, addresses)) {
            held.push_back(net::to_text(each.address));
        }
    }
    return held;
}

std::vector<std::vector<std::string>>
prefix_commands(std::string_view shown, const std::vector<std::string>& addresses)
{
    constexpr unsigned single = net::width(net::Family::ipv4);
    const auto all = addresses_in(shown);
    std::vector<std::vector<std::string>> commands;
    for (const auto& each : all) {
        const auto network = std::ranges::find_if(all, [&](const ShownAddress& other) {
            return other.interface == each.interface && other.prefix < single &&
                   other.address.family == net::Family::ipv4 &&
                   net::in_network(each.address, other.address, other.prefix);
        });
        // Only IPv4 lets an interface have one address with two prefixes.
        if (each.address.family != net::Family::ipv4 || each.prefix != single ||
            network == all.end() || !is_among(each, addresses)) {
            continue;
        }
        for (const auto& [verb, prefix] :
             {std::pair{"replace", network->prefix}, std::pair{"delete", single}}) {
            commands.push_back(
                {"ip",
                 "address",
                 verb,
                 cat(net::to_text(each.address), "/", prefix),
                 "dev",
                 each.interface});
        }
    }
    return commands;
}

bool waits_for_take_over(ThisHost& host)
{
    const auto installation = find_installation(host);
    const auto path = installation ? find_settings_path(host, *installation) : installation.error();
    return path && are_interim(host.read(*path).value_or(""));
}

Result<> hand_host_to_cluster(ThisHost& host, const std::vector<std::string>& addresses)
{
    const auto installation = find_installation(host);
    const auto path = installation ? find_settings_path(host, *installation) : installation.error();
    RETURN_IF_ERROR(path);
    if (const auto settings = host.read(*path).value_or(""); are_interim(settings)) {
        RETURN_IF_ERROR(host.write(*path, final_settings(settings), false));
    }
    RETURN_IF_ERROR(disable_units(host, enabled_server_units(host)));
    if (!host.exists(local_unit_file(installation->unit))) {
        RETURN_IF_ERROR(host.run({"systemctl", "mask", installation->unit}));
    }
    const auto shown = host.run({"ip", "-oneline", "address", "show"});
    RETURN_IF_ERROR(shown);
    for (const auto& command : prefix_commands(*shown, addresses)) {
        RETURN_IF_ERROR(host.run(command));
    }
    return {};
}

} // namespace mmm::config_tool
