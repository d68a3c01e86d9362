// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides when the cluster's replicas have stopped receiving the writer's binary log, from the
// state of their TCP connections, and whether the writer must then block its clients. Pure.
#pragma once

#include "lib/model/writer/cut_off_writer.h"

#include <chrono>
#include <cstdint>
#include <optional>

namespace mmm::model {

/// One sample of a replica's connection, from the writer's kernel.
struct LinkSample {
    /// True if data is waiting for the replica's TCP to acknowledge it. False while the replica's
    /// receive window is full, because a slow replica is no lost replica.
    bool awaits_acknowledgement = false;
    std::chrono::milliseconds since_acknowledged{};
    std::chrono::milliseconds since_sent{};
    std::chrono::milliseconds round_trip{};
};

/// Returns how long a working link may leave data unacknowledged. Linux delays an acknowledgement
/// by 40 ms, or by one round trip if that is longer.
std::chrono::milliseconds silence_limit(std::chrono::milliseconds round_trip);

/// Follows one connection. Times are in milliseconds of the host's uptime.
class LinkSilence {
public:
    /// `sample` is empty once the connection is closed, which counts as silence from then on.
    void add(const std::optional<LinkSample>& sample, std::int64_t now_ms);

    /// Returns the time from which the link counts as silent, unless an acknowledgement arrives.
    /// Empty if everything is acknowledged.
    [[nodiscard]] std::optional<std::int64_t> silent_at_ms() const;

private:
    std::optional<std::int64_t> waiting_since_ms_;
    std::chrono::milliseconds limit_ = silence_limit({});
};

/// What the writer knows while all of its replicas' connections are silent.
struct SilentReplicas {
    Contact contact = Contact::stalled;
    bool confirms_killed_commits = true; ///< MariaDB does
    bool may_continue_alone = false;     ///< without_replica=continue
    /// True unless the cluster is known to have lost the hosts of all these connections.
    bool is_any_a_member = true;
};

/// A writer that may be cut off always blocks its clients. One that reaches its cluster can record
/// an unreplicated commit, so it blocks them only where that keeps a lossless failover possible.
bool must_block_clients(const SilentReplicas& silence);

} // namespace mmm::model
