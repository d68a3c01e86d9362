// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The node attributes through which hosts, agents and commands share information about a database.
// Their names are "mmm-WHAT-RESOURCE". Hosts with other versions read them, so a released name
// never changes. Pure.
// Transient, of the node, and seen by location rules:
//     state reason since address checks    a host's report about itself (host_report.h)
//     version                              the version of its server, while the server runs
//     progress                             what it has to apply before it can be promoted
//     unproven                             it lost power, and may lack acknowledged transactions
//     doubts                               its warnings that writes could be lost (doubts.h)
//     source                               the external source that it follows as a standby
//     settings                             which of its options wait for a restart
//     bystander                            why it does not acknowledge, and is no source
//     waiting                              its clients' commits wait (commit_wait.h)
//     alone                                since when it commits without a replica, for alerts
//     refusal                              why its promotion is refused
//     expires                              when its passwords and certificates expire (expiry.h)
// Permanent, of the node, in the cluster's configuration:
//     admin                                what an operator ordered for the host (admin_order.h)
//     writer                               the record of the move that made the host the writer
//     standby                              the record of the term of an external source
//     restart                              how far mmm_control restart has got with the host
//     gone back                            a host's GTIDs when it left, and since when it is back
//     continue                             the host's agent honours without_replica=continue
//     compared crashed written             what is known of the host's rows (data_standing.h)
// Private, known to the cluster's attribute daemon alone:
//     closed opened move loss              what hosts report to each other about a move
//     unreached                            the masters whose servers a host does not reach
//     lag                                  how many seconds a host is behind an external source
//     starting                             the version of a master's server, until it has a score
//     request accept-loss                  who asked for a promotion, and what they accept to lose
//     current                              the host has seen a writer since its node joined
//     accounts                             when the cluster's accounts last changed on the host
#pragma once

#include "lib/base/cat.h"

#include <string>
#include <string_view>

namespace mmm::model {

/// attribute_name("state", "mysql") is "mmm-state-mysql".
inline std::string attribute_name(std::string_view what, std::string_view resource)
{
    return cat("mmm-", what, "-", resource);
}

} // namespace mmm::model
