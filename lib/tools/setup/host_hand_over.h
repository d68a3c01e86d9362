// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host's own part when the cluster takes its running server over from systemd, and its addresses
// from MySQL-MMM or keepalived.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

/// The values of the parameter "work" of the temporary resource that brings the work to each host.
constexpr std::string_view take_over_check = "take-over-check";
constexpr std::string_view take_over_host = "take-over";

/// One line for each program that still moves the servers' roles or one of these addresses, with
/// the commands that end it.
std::vector<std::string> other_managers(ThisHost& host, const std::vector<std::string>& addresses);

/// Those of the addresses that are on one of the host's network interfaces. Errors: those of ip(8).
Result<std::vector<std::string>>
held_addresses(ThisHost& host, const std::vector<std::string>& addresses);

/// MySQL-MMM and keepalived add an address as /32, and ocf:mmm:vip would remove such an address to
/// add it again. These commands give it the prefix of its network without a moment in which it is
/// gone. `shown` is the output of "ip -oneline address show". Pure.
std::vector<std::vector<std::string>>
prefix_commands(std::string_view shown, const std::vector<std::string>& addresses);

/// True while the host has the option file of interim_settings().
bool waits_for_take_over(ThisHost& host);

/// From now on only the cluster starts the server, which goes on running. Can be repeated.
Result<> hand_host_to_cluster(ThisHost& host, const std::vector<std::string>& addresses);

} // namespace mmm::config_tool
