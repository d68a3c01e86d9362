// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Holds back the packets between the server and its clients, with a table of nftables. The
// connections stay open, and TCP sends everything again afterwards.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/ip_address.h"
#include "lib/base/result.h"
#include "lib/model/writer/host_lease.h"
#include "lib/net/gate_rules.h"
#include "lib/net/hold_rules.h"
#include "lib/node/settings.h"

#include <chrono>
#include <optional>
#include <vector>

namespace mmm::mysql {

/// The kernel ends a hold after this time, so a killed process cannot lock the clients out.
constexpr std::chrono::seconds hold_lifetime{10};

/// Checks that this kernel can hold clients, and loads nftables into this process, so that a hold
/// begins within milliseconds. Errors: missing_software, tool_failed, timeout.
Result<> prepare_hold(unsigned port, Deadline deadline);

/// Begins or renews the hold, for hold_lifetime. This and release_clients() need a successful
/// prepare_hold(), and must not run in two threads at once.
Result<> hold_clients(net::Hold hold);

/// TCP doubles its pause with each lost packet, so after a long hold a connection would stay silent
/// for as long again. This resets those that have sent a statement in vain; call it during the
/// hold.
void reset_held_senders(unsigned port, Deadline deadline);

/// Makes the kernel send the answers that a hold has kept back. Call it after the hold.
void wake_held_clients(unsigned port);

/// It is no error if there is no hold.
Result<> release_clients(unsigned port);

/// Lets the kernel try the rules, and changes nothing.
Result<> check_client_hold(unsigned port, Deadline deadline);

/// Gives the kernel its part of the lease. Only for a background
/// process, as is the next (net::run_filter_commands()).
Result<> enforce_lease(const Settings& settings, const model::HostLease& lease);

/// Keeps a copy of the lease's rules that a firewall reload cannot flush, for as long as this
/// process lives. An empty `lease` removes the copy. `is_first` is true if there is no copy yet.
Result<> protect_lease(
    const Settings& settings, const std::optional<model::HostLease>& lease, bool is_first = false);

/// False without nftables. Only for a background process.
bool has_lease_rules(unsigned port);

/// For a host that has no lease. Only for a background process.
Result<> remove_stale_lease_rules(unsigned port);

/// Refuses all connections to the port for as long as this background process lives, also after a
/// firewall reload. It fails before Linux 5.12.
Result<> close_port(unsigned port);

Result<> keep_fenced_hosts_out(unsigned port, const model::FencedHosts& hosts);

/// Lets the server answer without a lease. After a lease that has `run_out`, other hosts may have
/// the floating addresses and the writer's role. So those addresses are removed first, and the
/// answers that were held back are dropped with their connections.
Result<> remove_lease_rules(unsigned port, bool has_run_out, Deadline deadline);

} // namespace mmm::mysql
