// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/membership.h"

#include "lib/cluster/corosync_error.h"

#include <corosync/quorum.h>

#include <span>
#include <utility>

namespace mmm::cluster {

struct Membership::Tracker {
    quorum_handle_t handle = 0;
    std::vector<model::MembershipChange> changes;

    static Tracker& of(quorum_handle_t handle)
    {
        const void* context = nullptr;
        ::quorum_context_get(handle, &context);
        // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): the library adds the const
        return *static_cast<Tracker*>(const_cast<void*>(context));
    }
};

namespace {

std::vector<std::uint32_t> node_list(std::uint32_t count, const std::uint32_t* first)
{
    const std::span nodes(first, count);
    return {nodes.begin(), nodes.end()};
}

} // namespace

Membership::Membership(std::unique_ptr<Tracker> tracker)
    : tracker_(std::move(tracker))
{
}

Membership::Membership(Membership&&) noexcept = default;

Membership::~Membership()
{
    if (tracker_) {
        ::quorum_finalize(tracker_->handle);
    }
}

Result<Membership> Membership::follow()
{
    using Count = std::uint32_t;
    using Nodes = const std::uint32_t*;
    auto tracker = std::make_unique<Tracker>();
    quorum_model_v1_data_t callbacks{
        .model = QUORUM_MODEL_V1,
        .quorum_notify_fn =
            [](quorum_handle_t handle,
               Count quorate,
               quorum_ring_id ring,
               Count count,
               Nodes members) {
                Tracker::of(handle).changes.push_back(
                    {.ring = ring.seq,
                     .members = node_list(count, members),
                     .quorate = quorate != 0});
            },
        .nodelist_notify_fn =
            [](quorum_handle_t handle,
               quorum_ring_id ring,
               Count count,
               Nodes members,
               Count joined_count,
               Nodes joined,
               Count left_count,
               Nodes left) {
                Tracker::of(handle).changes.push_back(
                    {ring.seq,
                     node_list(count, members),
                     node_list(joined_count, joined),
                     node_list(left_count, left)});
            }};
    std::uint32_t type = 0;
    const auto connected = ::quorum_model_initialize(
        &tracker->handle,
        QUORUM_MODEL_V1,
        reinterpret_cast<quorum_model_data_t*>(&callbacks),
        &type,
        tracker.get());
    if (connected != CS_OK) {
        return corosync_error("connect to corosync", connected);
    }
    Membership membership(std::move(tracker));
    const auto code =
        ::quorum_trackstart(membership.tracker_->handle, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
    if (code != CS_OK) {
        return corosync_error("follow the membership", code);
    }
    return membership;
}

Result<std::vector<model::MembershipChange>> Membership::changes()
{
    const auto code = ::quorum_dispatch(tracker_->handle, CS_DISPATCH_ALL);
    if (code != CS_OK && code != CS_ERR_TRY_AGAIN) {
        return corosync_error("read the membership", code);
    }
    return std::exchange(tracker_->changes, {});
}

} // namespace mmm::cluster
