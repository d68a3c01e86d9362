// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a replica still follows the writer as the agent has set it up, and what the agent does
// about it. Pure.
#pragma once

#include "lib/model/writer/host_facts.h"

#include <string>

namespace mmm::model {

/// The replication source that the agent last set.
struct LastPointed {
    std::string writer;  ///< the current writer according to the cluster
    std::string source;  ///< the host that was set as the source; empty if that did not finish
    std::string address; ///< of that host
};

enum class Following {
    as_set,         ///< both threads are on, or an error has stopped the applier
    elsewhere,      ///< somebody has set another source
    lost,           ///< replication must be set up again
    stopped_by_hand ///< STOP REPLICA while replication was healthy
};

Following judge_following(const ServerFacts& self, const LastPointed& last);

/// True if the receiver runs but sends no acknowledgements, although the server has semi-sync.
/// Semi-sync was loaded or switched off while the receiver ran. A receiver announces semi-sync to
/// its source only when it connects, so it must be restarted.
bool receives_silently(const ServerFacts& self);

/// True if the receiver cannot connect because clients use all connections of the source, for
/// example when their commits wait for this replica.
bool finds_no_place(const ServerFacts& self);

/// True if the source refuses the receiver's login. The password may have been changed since
/// replication was set up.
bool is_refused(const ServerFacts& self);

/// True if replication that an operator has stopped may stay stopped. Like MMM, the agent leaves it
/// alone, unless clients' commits wait for this replica. Also true if the writer does not answer.
bool may_stay_stopped(const HostFacts& writer);

/// MariaDB: true if the applier has stopped at a transaction that came in through one of the site's
/// named connections and has come back round the ring. Setting replication up again skips such
/// duplicates.
bool stops_at_copy_of_feed(const ServerFacts& self);

/// Says at which error a replica's applier has stopped. Empty if it has not, or if the agent mends
/// that.
std::string lasting_applier_error(const ServerFacts& self);

} // namespace mmm::model
