// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the cluster stores for the hosts of one database. Durable values are node attributes in its
// configuration. Values needed only during a move are private attributes.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/gtid/transactions.h"
#include "lib/model/host/operator_request.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/term/final_position.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

using model::Closing;

/// A call costs a millisecond through mmm_broker, and about 10 ms through a tool.
class ClusterMemory {
public:
    explicit ClusterMemory(std::string resource);

    /// Returns the most transactions that a host can have had when it left. Empty while the host is
    /// present.
    [[nodiscard]] Result<std::optional<model::Transactions>>
    read_departure(const std::string& host, Deadline deadline) const;
    [[nodiscard]] Result<> write_departure(
        const std::string& host, const model::Transactions& had, Deadline deadline) const;
    [[nodiscard]] Result<> forget_departure(const std::string& host, Deadline deadline) const;

    /// For a host that missed a move: notes the number of the move after which it came back.
    [[nodiscard]] Result<>
    write_return(const std::string& host, std::uint64_t move, Deadline deadline) const;

    /// Returns what a host had when it was made read-only in an orderly way. Empty if it has been
    /// started since.
    [[nodiscard]] Result<std::optional<Closing>>
    read_closing(const std::string& host, Deadline deadline) const;
    [[nodiscard]] Result<> write_closing(const Closing& closing, Deadline deadline) const;
    [[nodiscard]] Result<> forget_closing(Deadline deadline) const;
    /// Whether the host reports the state HARD_OFFLINE.
    [[nodiscard]] bool reports_failure(const std::string& host, Deadline deadline) const;

    /// Returns the history line of the move that made a host the writer. Empty if unknown.
    [[nodiscard]] std::string read_move(const std::string& host, Deadline deadline) const;
    [[nodiscard]] Result<> write_move(const std::string& line, Deadline deadline) const;

    /// Returns the history lines about transactions that only one host had. Each host publishes its
    /// latest lines.
    [[nodiscard]] std::vector<std::string> read_losses(Deadline deadline) const;
    [[nodiscard]] Result<>
    write_losses(const std::vector<std::string>& lines, Deadline deadline) const;

    /// Returns who requested the promotion of a host. Empty if nobody did.
    [[nodiscard]] std::optional<model::MoveRequest>
    read_request(const std::string& host, Deadline deadline) const;
    void forget_wishes(const std::string& host, Deadline deadline) const;

private:
    [[nodiscard]] std::string name(model::Stored what) const;

    cluster::PacemakerTools tools_;
    std::string resource_;
};

/// True if the cluster neither computes nor executes a transition.
Result<bool> is_cluster_idle(Deadline deadline);
} // namespace mmm::mysql
