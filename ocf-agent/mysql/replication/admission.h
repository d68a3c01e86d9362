// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A replica that does not get in: clients, with their commits waiting for it, take all places of
// the writer's server and would wait until some of them give up; or it has an old password.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <string>

namespace mmm::mysql {

/// Makes room for a moment on the writer's server, which keeps a place for the agent, and has the
/// local receiver try again within it. False when it has not got in. Errors: the writer does not
/// answer.
Result<bool> let_receiver_in(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer);

/// Has the receiver log in with the account that the file credentials has now, if the writer lets
/// that one in. False when it does not.
Result<bool> renew_login(
    const ocf::Call& call, const Settings& settings, db::Server& server, const std::string& writer);

/// On a writer whose commits wait although replicas are connected: acknowledges for those what they
/// have received without saying so.
Result<>
acknowledge_for_replicas(const ocf::Call& call, const Settings& settings, db::Server& server);

} // namespace mmm::mysql
