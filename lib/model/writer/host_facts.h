// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host as input to a decision, and the checks that need only the facts of hosts. Pure.
#pragma once

#include "lib/model/server/outside_source.h"
#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// A host and what its server reports. If the server could not be read, `facts` is empty and
/// `error` says why.
struct HostFacts {
    std::string name;
    std::string address;
    bool is_master = false;
    /// True if the host has errant transactions that await an operator. Decisions ignore the host.
    bool quarantined = false;
    std::optional<ServerFacts> facts;
    std::string error;
    /// True if the server runs but refused the agent's login. This set-up fault hides its GTID set.
    bool denied = false;
    /// True if the server runs but its relay log could not be read, perhaps because it is too long.
    /// The received but unexecuted transactions are then unknown.
    bool unread = false;
    /// Why the host cannot be a replication source, as reported by the host or set by the operator;
    /// empty if neither gives a reason.
    std::string bystander = {};
    unsigned error_number = 0; ///< Error::number

    /// True if the server answers and has every transaction that a replica may have. A read-only
    /// host does not qualify, because it may lag. An external source qualifies even if it is
    /// read-only.
    [[nodiscard]] bool can_be_followed() const
    {
        return facts && (!facts->read_only || is_outside(name));
    }

    /// Requires `facts`.
    [[nodiscard]] bool replicates_from(const HostFacts& source) const
    {
        return facts->link && facts->link->source_host == source.address;
    }
};

/// Returns the error that has stopped a replication thread; empty if there is none.
std::optional<std::string> broken_link(const ReplicationLink& link);

/// True if the server has applied all received transactions and cannot reach its source.
bool is_cut_off_from_source(const ServerFacts& facts);

/// Returns an error message if two hosts have the same server_id or server_uuid, as after copying
/// one to the other. Their transactions cannot be told apart then.
std::optional<std::string> same_identity(const std::vector<const HostFacts*>& hosts);

/// Returns why a replica cannot pass on what it receives in full and without delay; empty if it
/// can.
std::string why_no_source(const ServerFacts& facts);

} // namespace mmm::model
