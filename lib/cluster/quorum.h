// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Asks Corosync for the quorum state, through libquorum.
#pragma once

#include "lib/base/result.h"

#include <cstdint>

namespace mmm::cluster {

/// A connection to this host's corosync. The calls block until corosync answers, so for ever if
/// corosync is frozen. Use this class only in a process that can afford to hang.
class Quorum {
public:
    /// Errors: unreachable when corosync does not run.
    static Result<Quorum> connect();

    Quorum(const Quorum&) = delete;
    Quorum& operator=(const Quorum&) = delete;
    Quorum(Quorum&& other) noexcept;
    Quorum& operator=(Quorum&&) = delete;
    ~Quorum();

    /// Errors: unreachable when corosync has ended.
    [[nodiscard]] Result<bool> is_quorate() const;

private:
    explicit Quorum(std::uint64_t handle)
        : handle_(handle)
    {
    }

    std::uint64_t handle_;
    bool connected_ = true;
};

} // namespace mmm::cluster
