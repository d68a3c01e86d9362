// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The checks that a host of a standby cluster makes before it replicates from an external source,
// in addition to those for following a writer. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <string>

namespace mmm::model {

/// True if the server has no position from which to continue in the source's binlog.
bool is_unfilled(const ServerFacts& self);

/// Returns the quarantine reason for such a host.
std::string unfilled_reason(const std::string& host, const std::string& source);

/// Returns why the server of `self` cannot replicate from `source`, whatever its data; empty if it
/// can. Requires the facts of both.
std::string mismatch_with_source(const HostFacts& self, const HostFacts& source);

/// Returns a server's name as used in Role::followed_server; empty for an unknown server.
std::string server_name(const ServerIdentity& server);

/// True if replication uses file and position, and a server other than `followed_server` now
/// answers at the source's address. The replica's binlog positions mean nothing on that server.
bool has_lost_its_place(const HostFacts& self, const std::string& followed_server);

/// Empty if there is no objection, so that the usual plans for following decide.
std::optional<Refusal> refuse_source(const HostFacts& self, const HostFacts& source);

} // namespace mmm::model
