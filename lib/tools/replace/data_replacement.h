// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The one procedure that replaces a host's data: for mmm_clone, mmm_restore of a host or of the
// cluster, and mmm_site fill.
//
// 1. Check that the host may lose its data.
// 2. Keep the transactions that only this host has, and see whether the cluster made its data.
// 3. Stop the server, and wait until its process is gone.
// 4. Check that the host has not been promoted meanwhile.
// 5. Drop the agent's notes on the old data.
// 6. Put the new data in place.
// 7. End the quarantine and the wait for data, and forget the last comparison.
//
// A failure up to step 5 leaves the old data untouched. The notes go before the data, so that no
// interruption leaves new data with old notes. The caller then lets the server start.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/replace/journal.h"

#include <cstdint>
#include <functional>
#include <string>

namespace mmm::replace {

using Action = std::function<Result<>()>;

enum class NewData {
    follows_writer, ///< the host replicates what its new data lacks
    goes_back,      ///< there is no writer, so the host gives up its later transactions
    goes_back_on_all_hosts
};

struct ReplacementOrder {
    std::string database; ///< the resource
    std::string host;
    copies::LocalServer server;
    Action check; ///< step 1
    Action stop;  ///< step 3
    NewData new_data = NewData::follows_writer;
    /// False for a standby's host that was never filled: step 2 has nothing to keep.
    bool has_data = true;
    /// The directory where the old data can stay. If there is one, a failure of step 2 only makes
    /// keeps_old_data() true.
    std::string old_data_directory = {};
    /// The id under which the steps go into the journal. Empty: the caller has another way to
    /// resume.
    std::string transfer = {};
};

/// Moves the old data of an exchange to where only an operator removes it, and tells the cluster.
Result<> keep_and_report_old_data(
    const std::string& database, const std::string& host, const copies::DataPlaces& places);

class DataReplacement {
public:
    /// Construct this before the new data is made: step 4 refuses after any promotion from now on.
    explicit DataReplacement(ReplacementOrder order);

    /// Steps 1 to 5, then `remove`, for new data that needs the old data's room.
    Result<> discard_old_data(const Action& remove);

    /// All steps that are not done yet; `exchange` is step 6. Errors: refused if the host has been
    /// promoted; those of the actions.
    Result<> install(const Action& exchange);

    /// Finishes an install() that was interrupted in step 6 or later.
    Result<> resume(const Action& exchange, bool keeps_old_data = false);

    /// True if the old data has transactions that are kept nowhere else, or the cluster did not
    /// make it.
    [[nodiscard]] bool keeps_old_data() const { return keeps_old_data_; }

    /// Writes a step into the journal, if the order names a transfer.
    [[nodiscard]] Result<> record(Step step) const;

    [[nodiscard]] Error has_become_writer() const;

private:
    Result<> give_up_old_data();
    [[nodiscard]] Result<> keep_own_transactions();
    [[nodiscard]] Result<> drop_old_notes() const;
    [[nodiscard]] Result<> exchange_and_finish(const Action& exchange) const;

    ReplacementOrder order_;
    std::uint64_t last_term_; ///< in which the host was the writer, when this began
    bool is_given_up_ = false;
    /// The host is quarantined, or was the writer and has not been compared with the next one.
    bool has_own_transactions_ = false;
    /// Some of these may be older than the binary logs that step 2 keeps.
    bool is_tail_too_short_ = false;
    bool keeps_old_data_ = false;
};

} // namespace mmm::replace
