// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host reports to the cluster when its server has started, before it replicates from any
// host.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>

namespace mmm::mysql {

/// Clears what the cluster recorded about the host while it was away. Returns the last term.
/// Errors: the cluster could not be read or written; the host must not acknowledge then.
Result<std::optional<model::WriterRecord>>
announce_return(const ocf::Call& call, const Settings& settings);

/// For a monitor that has seen the configuration change. Another node's configuration, or one that
/// was pushed, may still say that this host has left, though the host acknowledges again.
Result<> forget_outdated_departure(const ocf::Call& call);

} // namespace mmm::mysql
