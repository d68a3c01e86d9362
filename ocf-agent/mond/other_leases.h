// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What this host knows of the other hosts' leases, and its answers to fence_mmm_lease.
#pragma once

#include "lib/cluster/process_group.h"
#include "lib/model/writer/host_lease.h"
#include "ocf-agent/mond/fenced_hosts.h"

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

namespace mmm::mond {

class OtherLeases {
public:
    OtherLeases(const ocf::Call& call, const mysql::Settings& settings);

    void notice(const model::MembershipChange& change);

    /// Call this when Corosync has ended, because renewals may be missed from then on.
    void forget_times() { heard_ = {}; }

    /// Takes note of a renewal, or handles a question or an order. Returns the answer that is to be
    /// sent now, if any.
    std::optional<model::LeaseMessage>
    hear(const model::LeaseMessage& message, const cluster::ProcessGroup::Message& sent);

    /// Renews the packet rules against fenced hosts.
    void keep_fenced_out() { fenced_.keep_out(members_); }

    /// Empty until Corosync has reported the membership.
    [[nodiscard]] const std::vector<std::uint32_t>& members() const { return members_; }

    /// Returns the nodes whose lease this host has heard, with no fencing order for them since.
    [[nodiscard]] const std::set<std::uint32_t>& unfenced() const { return unfenced_; }

private:
    std::optional<model::LeaseMessage> answer(const model::LeaseMessage& request);

    const ocf::Call& call_;
    model::HeardLeases heard_;
    FencedHostKeeper fenced_;
    std::vector<std::uint32_t> members_;
    std::uint64_t ring_ = 0;
    std::set<std::uint32_t> unfenced_;
};

} // namespace mmm::mond
