// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/promotion/change_to_lossless.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/writer/alone.h"

namespace mmm::model {

namespace {

Doubt still_available(const std::string& resource, std::string_view cause, std::string_view step)
{
    return {
        Trouble::gap,
        cat("commits do not wait for a replica yet, so a failover that cannot be verified waits "
            "for an operator: ",
            cause),
        cat(step,
            ", or let a failover lose the last commits: pcs resource update ",
            resource,
            " durability=available")};
}

std::vector<std::string> hosts_with_old_default(const ChangeToLossless& change)
{
    std::vector<std::string> hosts;
    for (const auto& [host, report] : change.reports) {
        if (host != change.writer.name && !report.is_lossless) {
            hosts.push_back(host);
        }
    }
    return hosts;
}

} // namespace

bool has_yet_to_become_lossless(const SemiSync& semi_sync, bool commits_alone)
{
    return !commits_alone &&
           (!semi_sync.available || semi_sync.timeout_ms != acknowledgement_forever_ms);
}

std::optional<Doubt> obstacle_to_lossless(const ChangeToLossless& change)
{
    const auto& resource = change.resource;
    const auto& writer = *change.writer.facts;
    const auto wait = cat("pcs resource update ", resource, " without_replica=wait");
    if (!writer.semi_sync.available) {
        return still_available(
            resource, "the server has no semi-synchronous replication", "load its plugins");
    }
    // These keep no record of what they have acknowledged, and the proof relies on such records.
    if (const auto old = hosts_with_old_default(change); !old.empty()) {
        return still_available(
            resource, cat("mmm-ha is older on ", join(old, ", ")), "finish the upgrade");
    }
    if (change.continues_alone && !writer.uses_gtid) {
        return still_available(
            resource,
            "without GTIDs the writer cannot go on while its replica is down",
            cat("switch GTIDs on, or let writes wait then (", wait, ")"));
    }
    if (!change.continues_alone && !change.is_told_to_wait && change.replicas < 2) {
        return still_available(
            resource,
            "writes would stop whenever the only replica is down",
            cat("list the nodes without a database in the parameter voters, or let writes wait (",
                wait,
                ")"));
    }
    if (!writer.semi_sync.source_active || writer.semi_sync.replicas == 0 ||
        !has_member_caught_up(change.writer, change.members, change.earlier)) {
        return still_available(resource, "no replica has caught up", "bring a replica back");
    }
    if (change.continues_alone && !change.is_confirmed) {
        return still_available(
            resource,
            "a host has not confirmed without_replica=continue",
            "start the server on each host");
    }
    return std::nullopt;
}

Doubt unchecked_change_to_lossless(const std::string& resource)
{
    return still_available(resource, "the cluster could not be asked", "see the writer's log");
}

} // namespace mmm::model
