// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holds back the packets between the server and its clients, with a table of nftables. The
// connections stay open, and TCP sends everything again afterwards.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"
#include "lib/net/gate_rules.h"
#include "lib/net/hold_rules.h"

#include <chrono>
#include <optional>
#include <vector>

namespace mmm::mysql {

/// The kernel ends a hold after this time, so a killed process cannot lock the clients out.
constexpr std::chrono::seconds hold_lifetime{10};

/// Begins or renews the hold, for hold_lifetime. Errors: missing_software, tool_failed, timeout.
Result<> hold_clients(net::Hold hold, Deadline deadline);

/// TCP doubles its pause with each lost packet, so after a long hold a connection would stay silent
/// for as long again. This resets those that have sent a statement in vain; call it during the
/// hold.
void reset_held_senders(unsigned port, Deadline deadline);

/// Makes the kernel send the answers that a hold has kept back. Call it after the hold.
void wake_held_clients(unsigned port);

/// It is no error if there is no hold.
Result<> release_clients(unsigned port, Deadline deadline);

/// Lets the kernel try the rules, and changes nothing.
Result<> check_client_hold(unsigned port, Deadline deadline);

} // namespace mmm::mysql
