// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/host_facts.h"

#include "lib/base/cat.h"

#include <algorithm>

namespace mmm::model {

std::optional<std::string> broken_link(const ReplicationLink& link)
{
    if (!link.applier_running && link.applier_errno != 0) {
        return cat(
            "the replication SQL thread stopped with error ",
            link.applier_errno,
            " (",
            link.applier_error,
            ")");
    }
    if (link.receiver == Receiver::stopped && link.receiver_errno != 0) {
        return cat(
            "the replication I/O thread stopped with error ",
            link.receiver_errno,
            " (",
            link.receiver_error,
            ")");
    }
    return std::nullopt;
}

bool is_cut_off_from_source(const ServerFacts& facts)
{
    return facts.link && facts.link->uses_gtid && facts.link->receiver == Receiver::connecting &&
           facts.unapplied().empty();
}

std::optional<std::string> same_identity(const std::vector<const HostFacts*>& hosts)
{
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        for (std::size_t k = i + 1; k < hosts.size(); ++k) {
            const auto& one = hosts[i]->facts->identity;
            const auto& other = hosts[k]->facts->identity;
            const bool same_uuid = !one.uuid.empty() && one.uuid == other.uuid;
            if (!same_uuid && one.server_id != other.server_id) {
                continue;
            }
            return cat(
                hosts[i]->name,
                " and ",
                hosts[k]->name,
                same_uuid ? " have the same server_uuid " : " have the same server_id ",
                same_uuid ? one.uuid : std::to_string(one.server_id),
                " (is one a copy of the other?), so their transactions cannot be told apart; ",
                same_uuid ? "remove auto.cnf in the copy's data directory"
                          : "set a unique server_id in my.cnf on one of them",
                " and restart that server");
        }
    }
    return std::nullopt;
}

std::string why_no_source(const ServerFacts& facts)
{
    const auto& link = facts.link;
    if (link && !link->filter.empty()) {
        return cat("its replication is filtered (", link->filter, ")");
    }
    return link && link->delay_seconds > 0
               ? cat("its replication is delayed by ", link->delay_seconds, " s")
               : std::string();
}

} // namespace mmm::model
