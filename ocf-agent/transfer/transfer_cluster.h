// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host of a transfer tells the cluster, and asks of it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/replace/journal.h"
#include "lib/tools/replace/server_ban.h"
#include "ocf-agent/transfer/order.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace mmm::transfer {

using copies::Stopped;
using replace::ServerThere;
using replace::Step;

/// For a change of the cluster's configuration.
constexpr std::chrono::milliseconds cluster_budget{60000};

class TransferCluster {
public:
    explicit TransferCluster(const Order& order)
        : order_(order)
    {
    }

    /// Tells the phase and what goes with it. What the cluster does not take is logged: it is only
    /// told to people.
    void tell(model::TransferState state) const;

    /// Takes back what this host has told of the transfer.
    void forget() const;

    /// What the other host tells of this transfer, once it has a fingerprint (and, of the host that
    /// gets the data, a port). Errors: timeout; conflict when stopped; tool_failed with what the
    /// other host says of its failure.
    [[nodiscard]] Result<model::TransferState>
    wait_for_other(const std::string& host, const Stopped& stopped, Deadline deadline) const;

    /// True only if the cluster says that the host is no member.
    [[nodiscard]] bool has_lost(const std::string& host) const;

    /// Why the other host has given up, if it says so within a few seconds; else empty.
    [[nodiscard]] std::string failure_of(const std::string& host) const;

    /// Stops and starts the server of this host.
    [[nodiscard]] replace::ServerBan ban() const;

    [[nodiscard]] Result<> put_into_standby(Deadline deadline) const;

    /// MMM's set_online, for a host that waits for it.
    [[nodiscard]] Result<> set_online(std::int64_t since, Deadline deadline) const;

    /// Removes the resources of the transfer from the cluster's configuration.
    [[nodiscard]] Result<> remove_resources(Deadline deadline) const;

private:
    [[nodiscard]] std::optional<model::TransferState>
    told_by(const std::string& host, Deadline deadline) const;

    const Order& order_;
    cluster::PacemakerTools tools_;
};

} // namespace mmm::transfer
