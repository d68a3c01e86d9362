// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The transactions that a restore replays, gathered in a directory before anything else is done:
// so it is known that all are there, and nothing that happens to the logs afterwards matters.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/restore_plan.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

struct LogSpool {
    std::vector<std::string> files = {}; ///< binary logs of their own, in the order of the replay
    std::uint64_t transactions = 0;
    model::Transactions end = {};                         ///< what the data has after the replay
    std::optional<std::int64_t> last_time = std::nullopt; ///< of the last transaction
    std::uint64_t last_piece = 0;                         ///< of the archive, if that was read
};

/// Called again and again while a spool grows, with the stored bytes that were read since the last
/// call. An error ends the work.
using SpoolWatch = std::function<Result<>(std::uint64_t bytes)>;

/// The files of the binary log in a directory, oldest first. Errors: bad_on_this_host when there is
/// none.
Result<std::vector<std::string>> logs_in(const std::string& directory);

/// What the pieces of the plan have between its backup and the end, into a directory that is there.
/// Errors: those of read_stored() and of model::ReplayCourse, with the name of the file.
Result<LogSpool> spool_archive(
    const Store& store,
    const IndexPages& pages,
    const model::RestorePlan& plan,
    const model::RestoreEnd& end,
    const std::string& directory,
    const SpoolWatch& watch);

/// The same of the files of any host's binary log.
Result<LogSpool> spool_logs(
    const std::vector<std::string>& logs,
    const model::Backup& backup,
    const model::RestoreEnd& end,
    const std::string& directory,
    const Stopped& stopped,
    const SpoolWatch& watch);

/// The same transactions without those that the data has already, into another directory.
Result<LogSpool>
spool_again(const LogSpool& spool, const model::Transactions& had, const std::string& directory);

} // namespace mmm::copies
