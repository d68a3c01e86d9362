// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The ports that the machines of a cluster must reach on each other. Pure.
#pragma once

#include "lib/tools/model/mmm_files/mmm_config.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

struct NeededPort {
    std::string from; ///< the name of a machine
    std::string to;
    std::string address; ///< of `to`
    std::uint16_t port = 0;
    bool is_udp = false;
    std::string_view purpose;
    /// The cluster's own programs need it. Machines that are nodes already have shown that it
    /// works.
    bool is_for_joining = false;

    /// "M1 M2 9989/tcp"
    [[nodiscard]] std::string key() const;
};

std::vector<NeededPort> needed_ports(const model::MmmConfig& config);

/// A line for each machine and port, which names all machines that do not reach it.
std::vector<std::string> describe_closed_ports(const std::vector<NeededPort>& closed);

} // namespace mmm::config_tool
