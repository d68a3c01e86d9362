// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How a promotion ends that leaves the server read-only: failed, or postponed (put_off.h).
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/host_progress.h"
#include "lib/model/writer/plan.h"
#include "lib/node/settings.h"
#include "ocf-agent/mysql/promotion/put_off.h"
#include "ocf-agent/runtime/agent.h"

#include <string_view>

namespace mmm::mysql {

constexpr std::string_view opened_by_hand =
    " was writable without being promoted: making it read-only; find out who set read_only=OFF";

ocf::Outcome promotion_failed(const Error& error);

/// Makes the server read-only if it is writable, and logs `why` as a warning. True if it was
/// writable.
Result<bool> close_if_open(
    const ocf::Call& call, const Settings& settings, db::Server& server, std::string_view why);

/// Postpones the promotion, and makes sure that the server is read-only. A writable server counts
/// as the writer, and would keep the cluster from taking the role away.
ocf::Outcome put_off_closed(
    const ocf::Call& call, const Settings& settings, db::Server& server, const PutOff& why);

/// Call this after a step of the plan has failed. Postpones the promotion if the host is still
/// applying transactions, from its own relay log or from a host that was ahead.
ocf::Outcome put_off_or_fail(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::Plan& plan,
    const Error& error);

} // namespace mmm::mysql
