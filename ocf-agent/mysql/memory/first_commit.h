// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When a commit can return on a writer that has just opened. With durability=lossless that takes a
// replica.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"

#include <cstdint>
#include <optional>

namespace mmm::mysql {

/// Waits for that moment, and gives it in milliseconds since the epoch: `opened_at_ms` when it has
/// come before the first look. Nothing when the term or the server ends first. For a process in the
/// background.
std::optional<std::int64_t> await_first_commit(
    const Settings& settings, const model::WriterRecord& term, std::int64_t opened_at_ms);

} // namespace mmm::mysql
