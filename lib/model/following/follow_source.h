// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host of a standby cluster must check before it follows a source outside, beside all that
// holds for following a writer. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"
#include "lib/model/writer/plan.h"

#include <optional>
#include <string>

namespace mmm::model {

/// Nothing tells where in the source's log the server would go on.
bool is_unfilled(const ServerFacts& self);

/// The reason of the quarantine of such a host.
std::string unfilled_reason(const std::string& host, const std::string& source);

/// Why the server of `self` cannot replicate from `source`, whatever its data; empty when it can.
/// Both have answered.
std::string mismatch_with_source(const HostFacts& self, const HostFacts& source);

/// A server as Role::followed_server names it; empty for one that is not known.
std::string server_name(const ServerIdentity& server);

/// The link goes by file and position, and another server than `followed_server` answers at its
/// address: the places of the link mean nothing there.
bool has_lost_its_place(const HostFacts& self, const std::string& followed_server);

/// Nothing when the usual plans for following may decide.
std::optional<Refusal> refuse_source(const HostFacts& self, const HostFacts& source);

} // namespace mmm::model
