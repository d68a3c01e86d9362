// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Helps a replica that cannot log in to the writer. Either it has an old password, or clients whose
// commits wait for this replica use up all connections, and would wait until some of them give up.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Briefly raises max_connections on the writer, which reserves a connection for the agent, and
/// makes the local receiver retry meanwhile. False if the receiver has not connected. Errors: the
/// writer does not answer.
Result<bool> let_receiver_in(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer);

/// Makes the receiver log in with the account that is now in the file `credentials`. False if the
/// writer does not accept that account, or the relay log is not applied yet.
Result<bool> renew_login(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer);

/// For a writer whose commits wait although replicas are connected. Sends the acknowledgement for
/// transactions that a replica has received but not acknowledged.
Result<>
acknowledge_for_replicas(const ocf::Call& call, const Settings& settings, db::Server& server);

/// For a MariaDB writer without a semi-sync replica. The session of a replica that is cut off just
/// after it has connected may wait for the server's thread for acknowledgements, which sleeps until
/// the next replica connects. The same replica cannot connect again while its old session is there,
/// so the agent connects in its place. True if there was such a session.
Result<bool>
free_unfinished_dump(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql
