// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One run of the archiving: what the local server has committed since the last run, of whichever
// host, goes into the archive.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/archive_index.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace mmm::copies {

struct ArchiveWish {
    std::string host;
    /// Another host only adds what the writer's log lacks: it may lag, and so withdraws nothing.
    bool is_writer = true;
    /// The mark of this cluster for a new archive, given none; else whether it is this one's.
    std::function<Result<std::string>(const std::string& mark)> claim;
    std::optional<model::RestoreNote> restored = std::nullopt; ///< the last restore of the cluster
    /// For so long other hosts may add what the writer's log lacks. Then the archive has a hole.
    std::chrono::seconds patience{120};
};

struct ArchiveRun {
    bool had_part = false; ///< false on a host that is not the writer, and was not needed
    model::ArchiveIndex head = {};
    std::string withdrawn = {}; ///< what the archive had and the writer has not, as text
    bool has_begun = false;     ///< nothing leads to what was added
    std::string hole = {};      ///< what is missing before it, as a sentence
    bool has_turned = false;    ///< it does not simply go on from what was there
};

/// Errors: those of the server, of its files and of the store; conflict while other hosts are
/// waited for.
Result<ArchiveRun>
archive_logs(const LocalServer& server, const Store& store, const ArchiveWish& wish);

} // namespace mmm::copies
