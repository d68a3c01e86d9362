// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/place_links.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

/// The source cannot give what the receiver asks for: its log was purged, reset or lost. MySQL 8.0
/// and later have a number of their own for that.
constexpr std::array source_cannot_give{1236, 13114};

bool is_known(const ServerIdentity& server)
{
    return server.server_id != 0 || !server.uuid.empty();
}

} // namespace

bool same_server(const ServerIdentity& one, const ServerIdentity& other)
{
    if (!one.uuid.empty() && !other.uuid.empty()) {
        return one.uuid == other.uuid;
    }
    return one.server_id == 0 || other.server_id == 0 || one.server_id == other.server_id;
}

const HostFacts* source_of(const HostFacts& self, const std::vector<const HostFacts*>& peers)
{
    const auto found = std::ranges::find_if(
        peers, [&](const HostFacts* peer) { return self.replicates_from(*peer); });
    return found == peers.end() ? nullptr : *found;
}

std::optional<std::string> fault_of_link(const HostFacts& self, const HostFacts* source)
{
    const auto& link = *self.facts->link;
    const auto name = source != nullptr ? source->name : link.source_host;
    if (!is_known(link.source) || !link.executed_place.known()) {
        return cat(
            self.name,
            " was pointed at ",
            name,
            " and never connected, so its binlog position cannot be trusted; start its "
            "replication, or mmm_clone ",
            self.name);
    }
    if (source != nullptr && !same_server(link.source, source->facts->identity)) {
        return cat(
            "the server of ",
            name,
            " is not the one that ",
            self.name,
            " replicated from, so the stored binlog position is not valid; mmm_clone ",
            self.name,
            ", or point it at ",
            name,
            " by hand");
    }
    if (std::ranges::contains(source_cannot_give, link.receiver_errno) ||
        (source != nullptr && source->facts->binlog_place < link.executed_place)) {
        return cat(
            name,
            " no longer has the binary log that ",
            self.name,
            " applied up to ",
            link.executed_place.to_text(),
            " (the log was purged, reset or lost in a crash); mmm_clone ",
            self.name);
    }
    return std::nullopt;
}

bool stands_at_known_place(const ReplicationLink& link)
{
    return link.stands_still() && link.executed_place == link.received_place;
}

} // namespace mmm::model
