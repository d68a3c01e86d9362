// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's part in a cluster that has a source outside (lib/model/term/site_terms.h). Without
// the parameter source nothing here asks anybody.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <optional>

namespace mmm::mysql {

/// For each monitor. A writer whose data has a later site term closes, also in `facts`. A master
/// that knows of no other writer looks at the source, in the background. Errors: the server should
/// have closed, and is still open.
Result<> mind_other_site(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::ServerFacts& facts);

/// The site term for a promotion that has applied all. Errors: refused when the data says that the
/// other site writes.
Result<std::uint64_t> site_number_to_open(
    const ocf::Call& call,
    const Settings& settings,
    const std::optional<model::WriterRecord>& last);

/// A host that follows a source outside tells how far it is behind, for mmm_control.
void tell_lag(const ocf::Call& call, const model::ServerFacts& facts);

} // namespace mmm::mysql
