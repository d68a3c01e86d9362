// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a promotion ends that opens nothing: failed, or put off (put_off.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/writer/plan.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/replication/put_off.h"
#include "ocf-agent/runtime/agent.h"

#include <string_view>

namespace mmm::mysql {

constexpr std::string_view opened_by_hand =
    " was open for writes without being promoted: closing it; find out who set read_only=OFF";

ocf::Outcome promotion_failed(const Error& error);

/// Closes the server if it is open, and tells why at the level of a warning. True when it was open.
Result<bool> close_if_open(
    const ocf::Call& call, const Settings& settings, db::Server& server, std::string_view why);

/// Puts the promotion off with a closed server. An open server counts as the writer, and would keep
/// the cluster from taking the role away.
ocf::Outcome put_off_closed(
    const ocf::Call& call, const Settings& settings, db::Server& server, const PutOff& why);

/// After a step of the plan has failed. The promotion is put off when the host still applies
/// transactions, be they its own relay log or what another host had more.
ocf::Outcome put_off_or_fail(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::Plan& plan,
    const Error& error);

} // namespace mmm::mysql
