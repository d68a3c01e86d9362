// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host tells the cluster when its server has started, before the host follows anybody.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mysql {

/// What was noted of the host while it was away holds no longer. Gives the last term. Errors: the
/// cluster could not be asked or told; the host must not acknowledge then.
Result<std::optional<model::WriterRecord>>
announce_return(const ocf::Call& call, const Settings& settings);

/// For a monitor that has seen the configuration change. Another node's configuration, or one that
/// was pushed, may still say that this host has left, though the host acknowledges again.
Result<> forget_outdated_departure(const ocf::Call& call);

} // namespace mmm::mysql
