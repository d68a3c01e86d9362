// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds when the first commit can return on a new writer. With durability=lossless that needs a
// replica.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"

#include <cstdint>
#include <optional>

namespace mmm::mysql {

/// Waits for that moment, and returns it in milliseconds since the epoch. Returns `opened_at_ms` if
/// the moment had passed at the first check. Empty if the term or the server ends first. For a
/// background process.
std::optional<std::int64_t> await_first_commit(
    const Settings& settings, const model::WriterRecord& term, std::int64_t opened_at_ms);

} // namespace mmm::mysql
