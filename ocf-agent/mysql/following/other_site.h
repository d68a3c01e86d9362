// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The agent's part in a cluster that has an external source (lib/model/term/site_terms.h). Without
// the parameter `source` these functions make no queries.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <cstdint>
#include <optional>

namespace mmm::mysql {

/// For each monitor. A writer whose data has a later site term is made read-only, and `facts` is
/// updated. A master that knows of no other writer checks the source, in the background. Errors:
/// the server should be read-only, and is still writable.
Result<> mind_other_site(
    const ocf::Call& call, const Settings& settings, db::Server& server, model::ServerFacts& facts);

/// Returns the site term's number for a promotion that has applied everything. Errors: refused if
/// the data says that the other site is the writer.
Result<std::uint64_t> site_number_to_open(
    const ocf::Call& call,
    const Settings& settings,
    const std::optional<model::WriterRecord>& last);

/// Publishes the lag of a host that replicates from an external source, for mmm_control.
void tell_lag(const ocf::Call& call, const model::ServerFacts& facts);

} // namespace mmm::mysql
