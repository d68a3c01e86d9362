// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The lease: how long a server may stay writable without a sign of life from the cluster. Pure.
#pragma once

#include "lib/model/server/advice.h"
#include "lib/model/server/preflight.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

struct LeaseRules {
    /// Within this time after the last sign of life, the server is read-only or stopped.
    std::chrono::milliseconds lease{10000};
    /// False if the operator does not want a stop on loss of quorum (no-quorum-policy).
    bool needs_quorum = true;

    /// The part of the lease that is reserved for making the server read-only.
    [[nodiscard]] std::chrono::milliseconds closing_time() const;

    bool operator==(const LeaseRules&) const = default;
};

struct LeaseVerdict {
    bool close = false;
    /// How long the server may stay writable without a further sign; zero if it must become
    /// read-only.
    std::chrono::milliseconds left{0};
    /// Which sign of life is overdue; empty if none is.
    std::string reason;
};

/// The lease of one promotion. Times are milliseconds of one clock that keeps running while the
/// host is suspended. A time earlier than one given before is treated as that later time.
class WriterLease {
public:
    WriterLease(LeaseRules rules, std::int64_t granted_at_ms);

    void change_rules(LeaseRules rules) { rules_ = rules; }

    /// Corosync answered a request that was sent at `at_ms`.
    void corosync_answered(std::int64_t at_ms, bool quorate);

    /// Pacemaker acted on this host at `at_ms`, or answered a request sent at that time.
    void manager_seen(std::int64_t at_ms);

    /// The other hosts may have fenced this one.
    void end(const std::string& why) { ended_ = ended_.empty() ? why : ended_; }

    /// A verdict of "close" is final. A late sign of life, as after the host was suspended, proves
    /// nothing about the time before it.
    LeaseVerdict judge(std::int64_t now_ms);

private:
    struct Sign {
        std::int64_t at_ms = 0;
    };

    void renew(Sign& sign, std::int64_t at_ms);
    [[nodiscard]] std::chrono::milliseconds left_of(const Sign& sign, std::int64_t now_ms) const;
    [[nodiscard]] std::string what_is_missing(std::int64_t now_ms) const;

    LeaseRules rules_;
    Sign corosync_;
    Sign quorum_;
    Sign manager_;
    std::string ended_;
};

/// Returns how long a candidate waits for the lease of a writer that the cluster lost and did not
/// fence. Includes a margin, because the two sides notice the loss at different times.
std::chrono::milliseconds time_to_outlast(std::chrono::milliseconds lease);

/// Returns a warning, with the remedy, if a healthy writer's lease may expire while Corosync waits
/// for another host. Empty if the lease is long enough or disabled.
std::optional<Advice> lease_against_token(
    std::chrono::milliseconds lease,
    std::chrono::milliseconds token,
    std::string_view resource = "mysql");

} // namespace mmm::model
