// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A plan is a list of steps on the local server, with the reasons, made before anything changes. If
// the agent is killed between any two steps, their order leaves a state that the next action
// repairs.
#pragma once

#include "lib/model/server/durability.h"
#include "lib/model/server/server_facts.h"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace mmm::model {

struct StartApplier {
    bool operator==(const StartApplier&) const = default;
};

/// Waits until the applier executed these transactions, which `from` has.
struct WaitUntilApplied {
    Transactions transactions;
    std::string from;

    bool operator==(const WaitUntilApplied&) const = default;
};

/// Waits until another host has executed these transactions. A MariaDB source refuses a replica
/// that is ahead of its binary log, whatever its relay log contains.
struct WaitUntilSourceApplied {
    Transactions transactions;
    std::string host;

    bool operator==(const WaitUntilSourceApplied&) const = default;
};

/// Without GTID: waits until the applier has reached a position in the source's binlog.
struct WaitUntilPlaceApplied {
    LogPlace place;
    std::string from;

    bool operator==(const WaitUntilPlaceApplied&) const = default;
};

/// With replication stopped: applies the relay log from a position on, with the receiver off. This
/// is the only way to keep MariaDB from discarding the relay log.
struct ApplyKeptRelayLog {
    LogPlace from;

    bool operator==(const ApplyKeptRelayLog&) const = default;
};

/// The same for a delayed replica: stops replication, then applies the rest without the delay.
struct ApplyDelayedRelayLog {
    bool operator==(const ApplyDelayedRelayLog&) const = default;
};

/// Stops the receiver and lets the applier finish the relay log.
struct DrainRelayLog {
    bool operator==(const DrainRelayLog&) const = default;
};

struct StopReplication {
    bool operator==(const StopReplication&) const = default;
};

/// Points replication at a host and starts it.
struct ReplicateFrom {
    std::string host;
    std::string address;
    /// Continue after everything this server has executed, including its own writes. False for the
    /// writer in a ring: the other master may lack the writer's last writes, and would refuse that
    /// start position.
    bool after_own_writes = true;
    /// Without GTID: the start position in the source's binary log.
    std::optional<LogPlace> place = std::nullopt;
    /// True: remove a configured replication delay. False: keep it.
    bool at_once = false;
    /// MariaDB only: transactions to skip that originated on `host` while it was read-only. Its
    /// binlog may no longer reach back to them.
    Transactions left_out = {};
    /// MariaDB only: where to resume in the domains named here, because `host` refuses this
    /// server's own position. Either `host` has just some of the transactions that originated here
    /// while read-only, or `host` was cloned and its binlog begins after the writer's position.
    Transactions known_own = {};
    /// For the writer in a ring: a ring_limit(), or empty for none.
    std::string limit = {};

    bool operator==(const ReplicateFrom&) const = default;
};

/// Points only the receiver at a host. The applier keeps running, and the relay log is kept. Needs
/// MySQL 5.7 or later.
struct MoveReceiver {
    std::string host;
    std::string address;

    bool operator==(const MoveReceiver&) const = default;
};

/// Starts replication as it is configured; the server knows where to continue.
struct StartReplication {
    bool operator==(const StartReplication&) const = default;
};

struct ForgetSource {
    bool operator==(const ForgetSource&) const = default;
};

/// Makes commits wait for a replica (semi-sync). Runs before the server becomes writable.
struct RequireAcknowledgement {
    Durability durability = Durability::available;

    bool operator==(const RequireAcknowledgement&) const = default;
};

/// Runs the scheduled events on this server from now on. Enables those in `enabled` ("schema.name")
/// and disables all others. If `enabled` has no value, the events that are already enabled run.
struct TakeOverEvents {
    std::optional<std::vector<std::string>> enabled;

    bool operator==(const TakeOverEvents&) const = default;
};

/// Skips the sequence numbers of transactions that this host wrote and has lost. Otherwise a
/// replica that still has the lost transactions would mistake new ones for them. Replication must
/// be stopped.
struct LeaveOutNumbers {
    std::uint64_t highest_billion = 0; ///< the gap goes beyond these numbers too

    bool operator==(const LeaveOutNumbers&) const = default;
};

struct OpenForWrites {
    bool operator==(const OpenForWrites&) const = default;
};

/// The steps of a demotion begin here. While writes continue, the candidate applies its backlog, so
/// that little is left to wait for once the writer is read-only.
struct LetCatchUp {
    std::string host;

    bool operator==(const LetCatchUp&) const = default;
};

/// Also runs while writes continue, because ending thousands of sessions takes seconds.
struct EndIdleSessions {
    bool operator==(const EndIdleSessions&) const = default;
};

/// Short transactions get a moment to reach their commit, while no new ones begin.
struct LetTransactionsFinish {
    bool operator==(const LetTransactionsFinish&) const = default;
};

struct StopEvents {
    bool operator==(const StopEvents&) const = default;
};

/// Makes the server read-only. Waits for the sessions that block this, then kills them.
struct CloseForWrites {
    bool operator==(const CloseForWrites&) const = default;
};

/// Runs after the server is read-only, so a client that reconnects cannot write.
struct EndClientSessions {
    bool operator==(const EndClientSessions&) const = default;
};

/// Stops commits from waiting for a replica. Only for a read-only server.
struct StopAcknowledgement {
    bool operator==(const StopAcknowledgement&) const = default;
};

using Step = std::variant<
    StartApplier,
    ApplyKeptRelayLog,
    ApplyDelayedRelayLog,
    WaitUntilApplied,
    WaitUntilSourceApplied,
    WaitUntilPlaceApplied,
    DrainRelayLog,
    StopReplication,
    ReplicateFrom,
    MoveReceiver,
    StartReplication,
    ForgetSource,
    RequireAcknowledgement,
    TakeOverEvents,
    LeaveOutNumbers,
    OpenForWrites,
    LetCatchUp,
    EndIdleSessions,
    LetTransactionsFinish,
    StopEvents,
    CloseForWrites,
    EndClientSessions,
    StopAcknowledgement>;

struct Plan {
    std::vector<Step> steps;
    /// Why the plan is as it is, for the log; one line each.
    std::vector<std::string> reasons;
    /// What may be missing after the plan has run, for the history; empty if nothing.
    std::vector<std::string> possible_loss;
    /// The losses that an operator has accepted: who, when, and why data may be lost.
    std::vector<std::string> accepted_loss = {};
    /// True if part of possible_loss is certainly lost.
    bool is_loss_known = false;
    /// True if the term begins without a replica: no step makes commits wait.
    bool opens_alone = false;

    [[nodiscard]] bool may_lose() const { return !possible_loss.empty() || !accepted_loss.empty(); }
};

/// No safe plan exists. `reason` says why, and gives the operator's next step, in one line.
struct Refusal {
    std::string reason;
    /// True if the local server has transactions that the writer lacks. It must not replicate again
    /// until an operator has decided what to do with them.
    bool quarantine = false;
    /// True if the cause may go away by itself, for example while an unreachable host is starting.
    bool may_pass = false;
    /// For a quarantine: the errant transactions as text, and their count.
    std::string extra = {};
    std::uint64_t extra_count = 0;
};

using Decision = std::variant<Plan, Refusal>;

std::string to_text(const Step& step);

/// Returns one line per step, then the reasons prefixed with "# ", then the possible losses
/// prefixed with "! ". A refusal is printed as "refuse: ...".
std::string to_text(const Decision& decision);

} // namespace mmm::model
