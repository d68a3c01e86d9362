// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Messages among the processes of one group on all hosts of the cluster, through corosync's libcpg.
// All members get them in the same order. They are as well protected as corosync's own messages.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace mmm::cluster {

/// The calls block until corosync answers, so for ever if corosync is frozen. Use this class only
/// in a process that can afford to hang.
class ProcessGroup {
public:
    struct Message {
        std::uint32_t node = 0; ///< corosync's node id of the sender
        std::string text;
        std::int64_t at_ms = 0; ///< of this host's uptime, when it was read
    };

    /// A host's process has joined the group, or corosync has lost the whole host.
    struct Change {
        enum class Kind { joined, lost };
        Kind kind = Kind::joined;
        std::uint32_t node = 0;
    };

    /// Whose messages receive() returns.
    enum class Hears { other_hosts, other_processes };

    /// Errors: unreachable when corosync does not run.
    static Result<ProcessGroup> join(const std::string& name, Hears hears = Hears::other_hosts);

    ProcessGroup(ProcessGroup&&) noexcept;
    ProcessGroup(const ProcessGroup&) = delete;
    ProcessGroup& operator=(const ProcessGroup&) = delete;
    ProcessGroup& operator=(ProcessGroup&&) = delete;
    ~ProcessGroup();

    /// Returns Corosync's id of this node.
    [[nodiscard]] std::uint32_t own_node() const;

    /// Readable when receive() has something.
    [[nodiscard]] int fd() const;

    /// Returns when receive() has something, or at the deadline.
    void wait(Deadline deadline) const;

    /// Sends to all members. Returns false if corosync is busy for now. Errors: unreachable.
    Result<bool> send(std::string text);

    /// Returns the messages that have arrived, without waiting.
    /// Errors: unreachable when corosync has ended.
    Result<std::vector<Message>> receive();

    /// True if Corosync passes messages around all of its members by the deadline. It does not from
    /// the moment that a member is cut off until there is a new membership. The others get
    /// `text` twice.
    Result<bool> passes_messages(Deadline deadline, const std::string& text = "?");

    /// Returns the membership changes that receive() has seen since the last call of changes().
    std::vector<Change> changes();

private:
    struct Member;

    explicit ProcessGroup(std::unique_ptr<Member> member);

    Result<> dispatch();

    std::unique_ptr<Member> member_;
};

} // namespace mmm::cluster
