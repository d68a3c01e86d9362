// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Data as it was, from a backup and the logs behind it, in a directory that a server can start on:
//
//     auto restoration = Restoration::plan(server, store, order);   // reads the index only
//     restoration->gather_logs({directory}, tell);                    // all that can be missing
//     auto restored = restoration->make_data(directory, {}, tell);
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/log_spool.h"
#include "lib/tools/copies/scratch_server.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/restore_plan.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

struct RestoreOrder {
    model::RestoreWish wish = {};
    std::string logs = {}; ///< a directory of binary logs, in place of the archive
    /// A backup of version 0.1 by CLONE will do, though its tables that are not InnoDB's are empty.
    bool allows_empty_tables = false;
    bool checks_space = true;
    /// The cluster's marks. A backup and an archive that each have one of them belong together.
    std::vector<std::string> marks = {};
};

struct RestoredData {
    model::CopyPosition position;
    std::uint64_t transactions = 0;                       ///< that were replayed
    std::optional<std::int64_t> last_time = std::nullopt; ///< of the last of them
    std::uint64_t last_piece = 0;
};

/// Where the data is made.
struct RestorePlace {
    std::string directory;
    std::string advice = {}; ///< for an operator whose disk is too small
    std::uint64_t freed = 0; ///< bytes that are removed after the logs are gathered
};

class Restoration {
public:
    /// Changes nothing. Errors: those of model::plan_restore(); and whatever else shows without
    /// reading the data: a file that is gone, a tool that is missing, a server that is too old.
    static Result<Restoration>
    plan(const LocalServer& server, const Store& store, RestoreOrder order);

    [[nodiscard]] const model::Backup& backup() const { return plan_.chain.back(); }

    /// The model::Transactions::highest_billion() of all backups, and of the archive.
    [[nodiscard]] std::uint64_t highest_billion() const { return highest_billion_; }

    /// Errors: refused when the data cannot take the place of the host's: there is no room, or the
    /// backups would go with the old data.
    [[nodiscard]] Result<RestorePlace> place_among(const DataPlaces& places, bool discards) const;

    /// Errors: refused when there is no room for the data and the logs. The index has only the
    /// compressed size of these, so gather_logs() keeps checking.
    [[nodiscard]] Result<> check_space(const RestorePlace& place) const;

    /// "and 12 archived pieces of the binary log"; empty for no logs.
    [[nodiscard]] std::string logs_text() const;

    /// What is damaged and not needed, a sentence each.
    [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }

    /// Makes the directory, and puts the transactions into it that are to be replayed. Errors:
    /// those of check_space() and of spool_archive().
    Result<> gather_logs(const RestorePlace& place, const Tell& tell);

    /// Reads the backup to no end but that of knowing that it can be read.
    [[nodiscard]] Result<> read_backup(const Tell& tell) const;

    /// In the directory of gather_logs(). `at_writer` is that of finish_copy(). Errors: those of
    /// read_stored(), of finish_copy() and of replay_logs(); tool_failed when the data lacks a
    /// table that the server had.
    Result<RestoredData> make_data(
        const std::string& directory,
        const std::optional<model::Transactions>& at_writer,
        const Tell& tell);

private:
    Restoration(LocalServer server, Store store, RestoreOrder order);
    Result<> choose();
    [[nodiscard]] Result<> check_host() const;
    [[nodiscard]] Result<> check_room(const RestorePlace& place, std::uint64_t logs) const;
    [[nodiscard]] std::uint64_t stored_bytes() const;
    [[nodiscard]] std::uint64_t stored_log_bytes() const;
    [[nodiscard]] Result<> unpack(const std::string& directory, const Tell& tell) const;
    [[nodiscard]] Result<> compare_tables(const std::string& directory) const;
    Result<> leave_out(const model::Transactions& had, const std::string& directory);

    LocalServer server_;
    Store store_;
    RestoreOrder order_;
    model::RestorePlan plan_;
    IndexPages pages_;
    std::vector<std::string> logs_;
    LogSpool spool_;
    std::uint64_t highest_billion_ = 0;
    std::vector<std::string> warnings_;
};

/// Restores into a directory that is not there, reads every row, and removes all of it again.
/// Errors: those of Restoration.
Result<TableCheck> prove_backup(
    const LocalServer& server,
    Restoration& restoration,
    const RestorePlace& place,
    const Stopped& stopped,
    const Tell& tell);

} // namespace mmm::copies
