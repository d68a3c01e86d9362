// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether the hosts of a cluster agree that a server cannot be reached. Pure.
#pragma once

#include "lib/model/host/doubts.h"
#include "lib/model/server/server_activity.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

using ByHost = std::map<std::string, std::string, std::less<>>;

/// Returns the other hosts if none of them reaches the server of `host`. Empty if one of them does,
/// or if no host can check. `missed`: for each host, the blank-separated names of the hosts that it
/// cannot reach. `states`: the state that each host reports. Only a host whose own server runs
/// checks the others.
std::vector<std::string>
agreed_unreached(std::string_view host, const ByHost& missed, const ByHost& states);

/// Returns a master among the `witnesses` whose server all the others reach; empty if there is
/// none.
std::string reached_master(
    const std::vector<std::string>& masters,
    const std::vector<std::string>& witnesses,
    const ByHost& missed);

/// What a writer knows when no other host reaches its server.
struct UnreachedWriter {
    std::vector<std::string> witnesses; ///< agreed_unreached()
    /// Another master that serves, and whose server can be reached; empty if there is none.
    std::string candidate = {};
    bool candidate_receives = false;  ///< by a connection from before, and keeps up
    bool replicas_have_all = false;   ///< each commit of this term has waited for one of our hosts
    bool is_candidate_linked = false; ///< its receiver is connected
};

struct WritersReach {
    Doubt doubt;
    std::string shut_out = {}; ///< why the host is to lose its readers; empty if it keeps them
    bool may_move = false;
};

WritersReach judge_unreached_writer(const UnreachedWriter& seen);

/// True if clients still get through, so that only the network between the hosts is broken. A
/// session with a higher id than `newest_id` has begun within the time `since`. Where old
/// connections are known to work, only a new one proves anything.
bool do_clients_get_in(
    const std::vector<ClientSession>& sessions,
    std::uint64_t newest_id,
    std::chrono::seconds since,
    bool old_connections_work);

} // namespace mmm::model
