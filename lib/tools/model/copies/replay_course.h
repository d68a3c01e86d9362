// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which transactions of the logs a restore takes, one after the other, and whether they are an
// unbroken chain from the backup to the end that is wanted. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/copies/backup_set.h"
#include "lib/tools/model/copies/logged_transaction.h"

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace mmm::model {

class ReplayCourse {
public:
    /// Where the logs are from.
    enum class Logs {
        archived, ///< the index has told that they are complete up to the time that is wanted
        loose     ///< nothing is known but what they say themselves
    };

    ReplayCourse(const Backup& backup, RestoreEnd end, Logs logs);

    /// The logs have led to this position by now, by the word of a file or of the index. Errors:
    /// refused, with what is missing.
    [[nodiscard]] Result<> check_passed(const Transactions& position) const;

    /// Whether the next transaction is replayed. Errors: refused when transactions before it are
    /// missing, or when the backup has gone beyond the end.
    Result<bool> takes(const LoggedTransaction& transaction);

    /// No further transaction is wanted.
    [[nodiscard]] bool has_arrived() const { return has_arrived_; }

    /// When there are no more logs, or has_arrived(). Errors: refused when they end too early, or
    /// have left something out.
    [[nodiscard]] Result<> check_end() const;

    /// What the data has after the transactions that were taken.
    [[nodiscard]] Transactions position() const { return start_.merged_with(taken_); }

    [[nodiscard]] std::uint64_t count() const { return count_; }

    /// Of the last transaction that was taken.
    [[nodiscard]] std::optional<std::int64_t> last_time() const { return last_time_; }

private:
    [[nodiscard]] bool has_passed(const Transactions& one) const;
    [[nodiscard]] Transactions not_passed(const Transactions& some) const;

    [[nodiscard]] Transactions all_passed() const { return start_.merged_with(passed_); }

    [[nodiscard]] Result<> check_number(const GtidRange& one) const;
    [[nodiscard]] bool is_wanted(const LoggedTransaction& transaction) const;

    Transactions backed_up_; ///< without what the backup's host had alone
    RestoreEnd end_;
    std::vector<GtidRange> last_wanted_; ///< of each domain that the end names
    Logs logs_;
    /// The backup's position may be a large set. The others have only what the logs add to it, so
    /// a transaction costs the same whatever the cluster's past is.
    Transactions start_;
    Transactions taken_;
    Transactions passed_;  ///< also those that the end leaves out
    Transactions lacking_; ///< of the end's transactions
    Transactions awaited_; ///< a replica of MySQL may log transactions in another order
    std::uint64_t count_ = 0;
    std::optional<std::int64_t> last_time_;
    bool has_arrived_;
};

} // namespace mmm::model
