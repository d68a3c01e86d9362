// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Waits for a host's own announcement that it is the writer. The cluster notifies of a failed
// promotion just as of a successful one, and counts the host as promoted until it has recovered it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Waits until `host`, whose promotion has just ended, announces that it is writable. Returns false
/// at the deadline: the promotion has failed.
bool wait_for_opening(const ocf::Call& call, const std::string& host, Deadline deadline);

/// The same for a host that is yet to be promoted, ahead of the cluster's notification. `last` is
/// the host's previous announcement.
bool wait_for_next_opening(
    const ocf::Call& call,
    const std::string& host,
    const std::optional<model::WriterRecord>& last,
    Deadline deadline);

} // namespace mmm::mysql
