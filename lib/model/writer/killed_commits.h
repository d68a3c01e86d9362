// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Notices commits that MariaDB has confirmed without a replica. It does that when a session that
// waits for an acknowledgement is killed, as drivers do at a query time-out. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <cstdint>
#include <optional>

namespace mmm::model {

/// Whether a commit has returned to its client that no replica has.
enum class Unreplicated { no, just_killed, possibly, yes };

class KilledCommits {
public:
    /// `settled` is CommitCounters::unacknowledged when all such commits were last accounted for.
    explicit KilledCommits(std::uint64_t settled)
        : settled_(settled)
    {
    }

    /// Takes the server's counters. Between two calls a working replica has time to answer.
    void look(const CommitCounters& now);

    /// Takes the outcome of a comparison with the replicas, or says that the term has the warning.
    void conclude(Unreplicated found) { unreplicated_ = found; }

    /// just_killed needs no action: the next acknowledgement covers that commit too.
    [[nodiscard]] Unreplicated unreplicated() const { return unreplicated_; }

    /// True while a client could be told of a commit that only this host has.
    [[nodiscard]] bool is_at_risk() const
    {
        return is_stalled_ || unreplicated_ == Unreplicated::yes;
    }

    [[nodiscard]] std::uint64_t settled() const { return settled_; }

private:
    std::optional<CommitCounters> last_;
    std::uint64_t settled_;
    std::int64_t waiting_at_rest_ = 0;
    bool is_stalled_ = false;
    Unreplicated unreplicated_ = Unreplicated::no;
};

} // namespace mmm::model
