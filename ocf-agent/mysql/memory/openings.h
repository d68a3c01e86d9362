// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Who is the writer by its own word. The cluster tells of a promotion that failed just as of one
// that succeeded, and counts the host as promoted until it has recovered it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mysql {

/// Waits until `host`, whose promotion has just ended, says that it has opened. False at the
/// deadline: the promotion has failed.
bool wait_for_opening(const ocf::Call& call, const std::string& host, Deadline deadline);

/// The same of a host that is yet to be promoted, before the cluster tells of it. `last` is what
/// the host said before.
bool wait_for_next_opening(
    const ocf::Call& call,
    const std::string& host,
    const std::optional<model::WriterRecord>& last,
    Deadline deadline);

} // namespace mmm::mysql
