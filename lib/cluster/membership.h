// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Follows the changes of Corosync's membership and quorum, through libquorum.
#pragma once

#include "lib/base/result.h"
#include "lib/model/writer/host_lease.h"

#include <memory>
#include <vector>

namespace mmm::cluster {

/// Only for a process that can afford to hang with Corosync.
class Membership {
public:
    /// Errors: unreachable when Corosync does not run, or is busy with a change.
    static Result<Membership> follow();

    Membership(Membership&&) noexcept;
    Membership(const Membership&) = delete;
    Membership& operator=(const Membership&) = delete;
    Membership& operator=(Membership&&) = delete;
    ~Membership();

    /// Returns all changes since the last call, without waiting; at first the present state.
    /// Errors: unreachable when Corosync has ended.
    Result<std::vector<model::MembershipChange>> changes();

private:
    struct Tracker;

    explicit Membership(std::unique_ptr<Tracker> tracker);

    std::unique_ptr<Tracker> tracker_;
};

} // namespace mmm::cluster
