// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When the stop of a replica can harm its source. Pure.
#pragma once

#include "lib/model/server/server_facts.h"

namespace mmm::model {

/// When MariaDB's semi-sync receiver stops, it logs in to its source once more and sends KILL with
/// the number of its last connection. A receiver that has lost that connection keeps the number,
/// which a restarted source gives to any session. rpl_semi_sync_slave_enabled does not tell: the
/// receiver goes by the value that it connected with.
inline bool stop_may_kill_by_old_number(const ServerFacts& replica)
{
    return replica.family == ServerFamily::mariadb && replica.link &&
           replica.link->receiver == Receiver::connecting;
}

} // namespace mmm::model
