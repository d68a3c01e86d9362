// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The parsed parameters of one instance of the agent. Pure.
#pragma once

#include "lib/base/ip_address.h"
#include "lib/base/result.h"
#include "ocf-agent/runtime/agent.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::vip {

constexpr std::size_t longest_label = 15; // IFNAMSIZ - 1

struct WantedAddress {
    net::IpAddress address;
    /// From the parameters. Empty if it must come from the routing table.
    std::optional<unsigned> prefix_length;

    bool operator==(const WantedAddress&) const = default;
};

/// The value of an address's IPv4 broadcast field.
struct Broadcast {
    enum class Kind {
        as_neighbours, ///< that of another address of the same network, else all ones
        all_ones,
        all_zeros,
        fixed
    };

    Kind kind = Kind::as_neighbours;
    net::IpAddress address;
};

struct Settings {
    /// What this instance holds: all of the list, or one address of it.
    std::vector<WantedAddress> addresses;
    /// Empty: the interface comes from the routing table.
    std::string nic;
    /// The part after "<nic>:".
    std::string label;
    Broadcast broadcast;
    bool noprefixroute = false;
    /// In seconds; all ones means for ever. Empty if the address family decides.
    std::optional<std::uint32_t> preferred_lifetime;
    bool flush_routes = false;
    /// Empty: the namespace of the cluster manager.
    std::string network_namespace;
    /// The database's resource whose writer has the address; empty for all other addresses.
    std::string writer_of;
    /// Pacemaker's name of this instance; empty if its addresses are in another network namespace.
    std::string watched_as;

    /// How long a stop waits for running queries.
    std::chrono::milliseconds drain_time{0};

    bool detects_duplicates = true;
    std::chrono::milliseconds detection_time{0};
    std::int64_t announcements = 0; ///< 0 = for as long as the address is here
    std::int64_t monitor_announcements = 0;
    std::chrono::milliseconds announcement_interval{0};

    /// True if the interface or the prefix of an address must be looked up in the routing table.
    [[nodiscard]] bool needs_routes() const;
};

/// The settings from the valid parameters, errors for the invalid ones, and warnings for those that
/// have no effect. Start and validate-all fail on any error; stop and monitor use what is valid.
struct ReadSettings {
    Settings settings;
    std::vector<Error> errors;
    std::vector<std::string> warnings;
};

ReadSettings read_settings(const ocf::Parameters& parameters, const ocf::Environment& environment);

} // namespace mmm::vip
