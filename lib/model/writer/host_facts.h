// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host as a decision sees it, and what follows from the facts of hosts alone. Pure.
#pragma once

#include "lib/model/server/outside_source.h"
#include "lib/model/server/server_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// A host with what its server says; `facts` is missing when it could not be read, `error` says
/// why.
struct HostFacts {
    std::string name;
    std::string address;
    bool is_master = false;
    /// It holds transactions nobody decided about yet, and takes no part in decisions.
    bool quarantined = false;
    std::optional<ServerFacts> facts;
    std::string error;
    /// Its server lives and turned the agent away: a fault of the set-up that hides what it holds.
    bool denied = false;
    /// Its server lives, and its relay log could not be read, for its length perhaps: what it holds
    /// beyond what is executed is unknown.
    bool unread = false;
    /// Why the host is no source for others, by its own report or the operator's word; empty when
    /// neither says so.
    std::string bystander = {};

    /// Its server answers, and has all that a replica may have. A closed host may lag; a source
    /// outside is followed whether it is open or not.
    [[nodiscard]] bool can_be_followed() const
    {
        return facts && (!facts->read_only || is_outside(name));
    }

    /// Only of a host whose facts are known.
    [[nodiscard]] bool replicates_from(const HostFacts& source) const
    {
        return facts->link && facts->link->source_host == source.address;
    }
};

/// Why a link gets no further by itself: one of its threads stopped with an error.
std::optional<std::string> broken_link(const ReplicationLink& link);

/// The server has applied all that it received, and does not reach its source for more.
bool is_cut_off_from_source(const ServerFacts& facts);

/// Two of the hosts cannot be told apart in transactions: one was made from a copy of the other.
std::optional<std::string> same_identity(const std::vector<const HostFacts*>& hosts);

/// Why a replica cannot hand on what it receives, whole and at once; empty when the replica can.
std::string why_no_source(const ServerFacts& facts);

} // namespace mmm::model
