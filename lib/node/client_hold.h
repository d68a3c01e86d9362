// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holds back the packets between the server and its clients, with a table of nftables. The
// connections stay open, and TCP sends everything again afterwards.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"

#include <chrono>
#include <vector>

namespace mmm::mysql {

/// The kernel ends a hold after this time, so a killed process cannot lock the clients out.
constexpr std::chrono::seconds hold_lifetime{10};

/// Begins or renews the hold for all addresses but `exempt`, also at MariaDB's `extra_port` unless
/// that is 0. Errors: missing_software, tool_failed.
Result<> hold_clients(
    unsigned port,
    const std::vector<net::IpAddress>& exempt,
    Deadline deadline,
    unsigned extra_port);

/// It is no error if there is no hold.
Result<> release_clients(unsigned port, Deadline deadline);

/// Lets the kernel try the rules, and changes nothing.
Result<> check_client_hold(unsigned port, Deadline deadline);

} // namespace mmm::mysql
