// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/votes_and_fencing.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/model/cluster/failure_expiry.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>

namespace mmm::model {

namespace {

using VoteKind = ThirdVote::Kind;

/// The default of sbd, and the least that leaves a busy host time to feed its watchdog.
constexpr std::chrono::seconds usual_watchdog_timeout{5};
constexpr std::chrono::seconds longest_watchdog_timeout{600};

constexpr std::string_view name_characters =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-";

std::string_view directive_of(VoteKind kind)
{
    return kind == VoteKind::voter ? "voter" : "quorum_device";
}

std::optional<ThirdVote> read_vote(const MmmConfig& config, VoteKind kind)
{
    const auto text = config.top.text(directive_of(kind));
    const auto sign = text.find('=');
    if (sign == std::string::npos) {
        return std::nullopt;
    }
    const std::string name(trim(std::string_view(text).substr(0, sign)));
    const auto address = net::parse_ip_address(trim(std::string_view(text).substr(sign + 1)));
    const bool is_name = !name.empty() && !name.starts_with('-') &&
                         name.find_first_not_of(name_characters) == std::string::npos;
    return is_name && address ? std::optional(ThirdVote{kind, name, net::to_text(*address)})
                              : std::nullopt;
}

bool has_quorum_device(const MmmConfig& config)
{
    return config.top.given(directive_of(VoteKind::quorum_device));
}

std::string fault_of_lease_fencing(const MmmConfig& config)
{
    return config.top.text("fence_by_lease") == "yes" ? why_no_lease_fencing(config) : "";
}

bool is_taken(const MmmConfig& config, const ThirdVote& vote)
{
    const auto is_its = [address = net::parse_ip_address(vote.address)](const std::string& text) {
        return net::parse_ip_address(text) == address;
    };
    return std::ranges::any_of(
               config.hosts,
               [&](const MmmValues& host) {
                   return to_lower(host.name()) == to_lower(vote.name) || is_its(host.text("ip"));
               }) ||
           std::ranges::any_of(config.roles, [&](const MmmValues& role) {
               return std::ranges::any_of(role.list("ips"), is_its);
           });
}

/// Empty when nothing is wrong.
std::string fault_of_vote(const MmmConfig& config, VoteKind kind)
{
    const auto vote = read_vote(config, kind);
    if (!vote) {
        return cat(
            "'",
            shown(config.top.text(directive_of(kind))),
            "' is not a name with an IP address; write it like arbiter=192.168.0.60");
    }
    if (kind == VoteKind::voter && has_quorum_device(config)) {
        return "there is a quorum_device as well; choose one of the two";
    }
    if (is_taken(config, *vote)) {
        return "its name or address is in use; the third vote needs a machine of its own";
    }
    if (config.hosts.size() % 2 != 0) {
        return cat(
            "an odd number of hosts (",
            config.hosts.size(),
            ") needs no third vote; remove this entry");
    }
    return {};
}

std::chrono::seconds silence_of(const MmmConfig& config)
{
    return config.top.given("max_silence")
               ? std::chrono::seconds(
                     parse_number<std::int32_t>(config.top.text("max_silence")).value_or(0))
               : usual_silence;
}

std::string fault_of_silence(const MmmConfig& config)
{
    const auto silence = silence_of(config);
    return silence >= shortest_silence && silence <= longest_silence ? ""
                                                                     : cat("it must be from ",
                                                                           shortest_silence.count(),
                                                                           " to ",
                                                                           longest_silence.count(),
                                                                           " whole seconds");
}

std::string fault_of_watchdog(const MmmConfig& config)
{
    const auto device = config.top.text("watchdog");
    if (!device.starts_with('/') ||
        device.find_first_not_of(cat(name_characters, "/")) != std::string::npos) {
        return cat(
            "'", shown(device), "' is not the path of a device; usually it is /dev/watchdog");
    }
    if (config.hosts.size() < 3 && !has_quorum_device(config) && !config.top.given("voter")) {
        return "sbd without a disk needs three votes; add a slave, a quorum_device or a voter";
    }
    return {};
}

std::string fault_of_watchdog_timeout(const MmmConfig& config)
{
    const auto wish = watchdog_of(config);
    if (!wish) {
        return "it has no effect without the entry 'watchdog'";
    }
    if (wish->timeout < usual_watchdog_timeout || wish->timeout > longest_watchdog_timeout) {
        return cat(
            "it must be from ",
            usual_watchdog_timeout.count(),
            " to ",
            longest_watchdog_timeout.count(),
            " seconds");
    }
    if (has_quorum_device(config) && wish->timeout <= timing_of(config).device_sync) {
        return cat(
            "it must be longer than the ",
            timing_of(config).device_sync.count() / 1000,
            " s that Corosync may wait for the quorum device");
    }
    return {};
}

} // namespace

ClusterTiming timing_of(const MmmConfig& config)
{
    return timing_for(silence_of(config));
}

std::optional<ThirdVote> third_vote_of(const MmmConfig& config)
{
    return read_vote(config, has_quorum_device(config) ? VoteKind::quorum_device : VoteKind::voter);
}

std::vector<NamedNode> nodes_of(const MmmConfig& config)
{
    std::vector<NamedNode> nodes;
    for (const auto& host : config.hosts) {
        nodes.push_back({host.name(), host.text("ip")});
    }
    if (const auto vote = third_vote_of(config); vote && vote->kind == VoteKind::voter) {
        nodes.push_back({vote->name, vote->address});
    }
    return nodes;
}

std::optional<WatchdogWish> watchdog_of(const MmmConfig& config)
{
    if (!config.top.given("watchdog")) {
        return std::nullopt;
    }
    const auto timing = timing_of(config);
    const auto usual = has_quorum_device(config) ? timing.watchdog_with_device : timing.watchdog;
    const auto given = parse_number<std::int32_t>(config.top.text("watchdog_timeout"));
    return WatchdogWish{config.top.text("watchdog"), given ? std::chrono::seconds(*given) : usual};
}

std::string why_no_lease_fencing(const MmmConfig& config)
{
    if (nodes_of(config).size() < 3) {
        return "fencing by the lease needs three nodes; add a slave or a voter";
    }
    if (config.top.given("durability") && config.top.text("durability") != "lossless") {
        return "fencing by the lease needs \"durability lossless\"";
    }
    return config.top.given("lease") && parse_interval(config.top.text("lease")) == 0
               ? "fencing by the lease needs a lease; remove the line \"lease 0\""
               : "";
}

std::vector<std::string> vote_and_fencing_faults(const MmmConfig& config)
{
    std::vector<std::string> faults;
    const auto check = [&](std::string_view directive, const auto& fault_of) {
        const auto why = config.top.given(directive) ? fault_of(config) : std::string();
        if (!why.empty()) {
            faults.push_back(cat(
                "Config entry '", directive, "': ", why, config.top.place(directive).to_text()));
        }
    };
    for (const auto kind : {VoteKind::quorum_device, VoteKind::voter}) {
        check(directive_of(kind), [kind](const auto& all) { return fault_of_vote(all, kind); });
    }
    check("max_silence", fault_of_silence);
    check("fence_by_lease", fault_of_lease_fencing);
    check("watchdog", fault_of_watchdog);
    check("watchdog_timeout", fault_of_watchdog_timeout);
    return faults;
}

} // namespace mmm::model
