// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "stonith/lease/fencing_attempt.h"

#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_nodes.h"
#include "lib/cluster/membership.h"
#include "lib/cluster/process_group.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/cluster/cluster_fencing.h"
#include "lib/model/cluster/lease_fencing.h"
#include "lib/model/writer/host_lease.h"
#include "lib/net/tcp_knock.h"
#include "lib/node/configured_settings.h"
#include "lib/node/term_store.h"
#include "stonith/lease/lease_fence.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <ranges>
#include <utility>
#include <vector>

namespace mmm::fence {

namespace {

constexpr std::chrono::seconds look_budget{5};
/// Pacemaker repeats a failed fencing at once, and keeps each attempt in its history.
constexpr std::chrono::seconds patience_as_last_level{15};
constexpr std::chrono::milliseconds pause_between_tries{500};
constexpr std::chrono::milliseconds knock_budget{300};

/// Asks Corosync itself, since Pacemaker's status may lag behind.
Result<std::vector<std::uint32_t>> read_quorate_members()
{
    auto membership = cluster::Membership::follow();
    const auto changes = membership ? membership->changes() : membership.error();
    RETURN_IF_ERROR(changes);
    const auto now = std::ranges::find_last_if(
        *changes, [](const auto& change) { return change.quorate.has_value(); });
    if (now.empty() || now.front().quorate != true) {
        return Error{Errc::refused, "this part of the cluster has no quorum"};
    }
    return now.front().members;
}

/// Calls `act` with each database and its last term, until a call fails.
Result<> for_each_database(const model::ClusterView& view, const auto& act)
{
    for (const auto& database : view.configuration.resources) {
        if (database.agent == "ocf:mmm:mysql") {
            const auto last = mysql::TermStore(mysql::configured_settings(database))
                                  .read_last(Deadline::after(look_budget));
            RETURN_IF_ERROR(last);
            RETURN_IF_ERROR(act(database, *last));
        }
    }
    return {};
}

/// While the cluster was stopped, somebody may have started the server by hand, without a lease.
Result<> check_has_no_unknown_server(
    const model::ClusterNode& node, const model::ResourceDefinition& database)
{
    if (node.is_expected) {
        return {};
    }
    const auto addresses = cluster::read_link_addresses(node.id, Deadline::after(look_budget));
    RETURN_IF_ERROR(addresses);
    const auto port = static_cast<std::uint16_t>(mysql::configured_settings(database).port);
    for (const auto& address : *addresses) {
        if (net::Knock(address, port).outcome(Deadline::after(knock_budget)) == 0) {
            return Error{Errc::refused, "its server runs outside the cluster; stop that server"};
        }
    }
    return {};
}

/// Taking a member out of the cluster does only harm if the fencing fails afterwards.
Result<> check_could_be_fenced(
    const model::ClusterView& view, const std::string& target, std::size_t members)
{
    if (2 * (members - 1) <= view.configuration.permanent_attributes.size()) {
        return Error{Errc::refused, "the other members would have no quorum without it"};
    }
    return for_each_database(view, [&](const auto& database, const auto& last) -> Result<> {
        const auto plan = model::plan_lease_fencing(view, database, last, target);
        RETURN_IF_ERROR(plan);
        if (*plan && !model::is_lease_recorded(view.configuration, database.id, target)) {
            return Error{Errc::refused, "it is a member, and has no lease that can be revoked"};
        }
        return {};
    });
}

Result<> revoke_leases(const model::ClusterView& view, const model::ClusterNode& target)
{
    const model::LeaseMessage revocation{
        .kind = model::LeaseMessage::Kind::revocation, .host = target.name, .node = target.id};
    return for_each_database(view, [&](const auto& database, const auto& /*last*/) -> Result<> {
        auto group = cluster::ProcessGroup::join(model::lease_group(database.id));
        RETURN_IF_ERROR(group);
        if (group->own_node() == target.id) {
            return Error{Errc::refused, "a host cannot fence itself by its lease"};
        }
        // The ring stalls as soon as the target reacts, so the message need not come back.
        RETURN_IF_ERROR(
            group->passes_messages(Deadline::after(pause_between_tries), revocation.to_text()));
        return {};
    });
}

class FencingAttempt {
public:
    explicit FencingAttempt(std::string target)
        : target_(std::move(target))
    {
    }

    Result<> run()
    {
        for (;;) {
            auto fenced = try_once();
            if (fenced || is_final_ || patience_.passed()) {
                return fenced;
            }
            pause_for(pause_between_tries);
        }
    }

private:
    Result<> try_once()
    {
        const auto view =
            cluster::read_cluster_view(cluster::PacemakerTools(), Deadline::after(look_budget));
        RETURN_IF_ERROR(view);
        const auto& configuration = view->configuration;
        const auto fencing = model::view_fencing(*view);
        const bool has_next_level =
            !contains(fencing.only_by_lease, target_) && !contains(fencing.uncovered, target_);
        is_final_ = has_next_level;
        const auto* node = view->status.find_node(target_);
        if (node == nullptr || node->id == 0) {
            return Error{Errc::refused, "the cluster has no such node"};
        }
        if (auto why = model::obstacle_to_lease(configuration); !why.empty()) {
            return Error{Errc::refused, std::move(why)};
        }
        const auto members = read_quorate_members();
        RETURN_IF_ERROR(members);
        if (!std::ranges::contains(*members, node->id)) {
            return for_each_database(
                *view, [&](const auto& database, const auto& last) -> Result<> {
                    RETURN_IF_ERROR(check_has_no_unknown_server(*node, database));
                    return fence_by_lease(*view, database, last, target_);
                });
        }
        // A power device restarts the host, which also repairs it.
        if (!has_next_level) {
            RETURN_IF_ERROR(make_leave(*view, *node, members->size()));
            patience_ = Deadline::after(patience_as_last_level);
        }
        return Error{Errc::refused, "it is still a member of the cluster"};
    }

    /// Takes the next step. Success means that another try is worthwhile.
    Result<>
    make_leave(const model::ClusterView& view, const model::ClusterNode& node, std::size_t members)
    {
        const auto lease = read_lease_length();
        RETURN_IF_ERROR(lease);
        const auto since = [](std::int64_t ms) {
            return std::chrono::milliseconds(uptime_ms() - ms);
        };
        switch (model::next_step_for(
            model::MemberToFence{
                .is_unclean = node.unclean,
                .is_requested = contains(view.status.fencing_requests, target_),
                .waited = since(began_ms_),
                .since_revocation = revoked_ms_.transform(since),
                .lease = *lease})) {
        case model::MemberStep::spare:
            is_final_ = true;
            return Error{Errc::refused, "it has recovered, and needs no fencing"};
        case model::MemberStep::give_up:
            is_final_ = true;
            return Error{Errc::timeout, "it does not leave the cluster"};
        case model::MemberStep::revoke:
            RETURN_IF_ERROR(check_could_be_fenced(view, target_, members));
            RETURN_IF_ERROR(revoke_leases(view, node));
            revoked_ms_ = uptime_ms();
            break;
        case model::MemberStep::end_corosync:
            RETURN_IF_ERROR(check_could_be_fenced(view, target_, members));
            if (!std::exchange(has_ended_corosync_, true)) {
                return cluster::end_corosync_on(node.id, Deadline::after(look_budget));
            }
            break;
        case model::MemberStep::wait:
            break;
        }
        return {};
    }

    std::string target_;
    Deadline patience_ = Deadline::after(patience_as_last_level);
    bool is_final_ = false;
    std::int64_t began_ms_ = uptime_ms();
    std::optional<std::int64_t> revoked_ms_;
    bool has_ended_corosync_ = false;
};

} // namespace

Result<> fence_node(const std::string& target)
{
    return FencingAttempt(target).run();
}

} // namespace mmm::fence
