// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Obstacles to a promotion, whatever its plan. Each check returns the reason and the operator's
// next step, or nothing if the obstacle is absent. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// Another host is writable.
std::optional<std::string> open_host(const HostFacts& self, const std::vector<HostFacts>& peers);

/// Returns, as text, the transactions that `host` has and `other` lacks. Executed transactions are
/// compared first. MariaDB's sequence numbers rise across all servers, so later transactions in the
/// relay log would make an errant transaction look as if both hosts had it.
std::string only_at(const HostFacts& host, const HostFacts& other);

/// Two hosts each have transactions that the other lacks.
std::optional<std::string> any_divergence(const std::vector<const HostFacts*>& hosts);

/// `self` lacks transactions that another host has executed, and replication will never deliver
/// them. Only executed transactions are compared, because only the end of a relay log is known.
std::optional<std::string>
passed_by(const HostFacts& self, const std::vector<const HostFacts*>& peers);

/// The applier of `self` stopped with an error before it had applied all received transactions.
std::optional<std::string> broken_applier(const HostFacts& self);

/// A host's server is running but refuses the agent's login.
std::optional<std::string> denying_host(const std::vector<HostFacts>& peers);

/// A host is applying its relay log by file and position (ApplyKeptRelayLog, or started by hand),
/// so its final GTID set is not known yet.
std::optional<std::string> applying_host(const std::vector<HostFacts>& peers);

/// A host's server is running, but its relay log could not be read in time.
std::optional<std::string> unread_host(const std::vector<HostFacts>& peers);

/// `self` is quarantined.
std::optional<std::string> quarantined_self(const HostFacts& self);

} // namespace mmm::model
