// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a replica still follows the writer as the agent has set it up, and what the agent does
// about it. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"

#include <string>

namespace mmm::model {

/// How the agent last pointed replication.
struct LastPointed {
    std::string writer;  ///< the writer as the cluster names it now
    std::string source;  ///< the host that replication was pointed at; empty: that was not finished
    std::string address; ///< of that host
};

enum class Following {
    as_set,         ///< both threads are on, or an error has stopped the applier
    elsewhere,      ///< somebody has given it another source
    lost,           ///< to be set up anew
    stopped_by_hand ///< STOP REPLICA on a link that was well
};

Following judge_following(const ServerFacts& self, const LastPointed& last);

/// A receiver that works and does not acknowledge what it gets, although the server can: semi-sync
/// was loaded or switched off while it ran. It tells its source only when it connects, so it has to
/// be started again.
bool receives_silently(const ServerFacts& self);

/// Clients take all places of the source's server, as when their commits wait for this very
/// replica: the receiver finds none.
bool finds_no_place(const ServerFacts& self);

/// The source refuses the account that the receiver logs in with: its password may have been
/// changed since replication was set up.
bool is_refused(const ServerFacts& self);

/// MMM left alone what an operator had stopped, and so does the agent, as long as no client's
/// commit waits for this very replica. A writer that does not answer says nothing.
bool may_stay_stopped(const HostFacts& writer);

/// MariaDB: what a named connection of the site has fed in has come back round the ring. A link
/// that is made anew passes over such copies.
bool stops_at_copy_of_feed(const ServerFacts& self);

} // namespace mmm::model
