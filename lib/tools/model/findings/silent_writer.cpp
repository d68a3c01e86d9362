// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/silent_writer.h"

#include <algorithm>
#include <ranges>

namespace mmm::model {

namespace {

/// The replicas that answer, one at least, all try to connect again.
bool has_lost_its_replicas(const Review& at)
{
    auto links = at.seen.servers | std::views::filter([](const HostFacts& each) {
                     return each.facts && each.facts->link;
                 });
    return !links.empty() && std::ranges::all_of(links, [](const HostFacts& each) {
        return each.facts->link->receiver == Receiver::connecting;
    });
}

} // namespace

// Pacemaker may record no failure while it fences its coordinator, and a long token keeps a lost
// host among the members.
bool has_died_unrecorded(const Review& at, const Host& writer)
{
    const auto* server = at.seen.server(writer.name);
    if (!writer.reachable || writer.kept_out || writer.commit_wait ||
        (server != nullptr && (server->facts || server->denied)) ||
        std::ranges::contains(writer.doubts, Trouble::unreachable, &Doubt::trouble)) {
        return false;
    }
    const auto check = writer.reported.find("mysql");
    const bool says_so = writer.state == HostState::hard_offline &&
                         check != writer.reported.end() && !check->second.ok;
    return says_so || (server != nullptr && has_lost_its_replicas(at));
}

bool is_writer_silent(const Review& at)
{
    const auto* writer = at.roles.find_host(at.roles.writer());
    return writer != nullptr && !at.may_miss_writer() &&
           (!writer->reachable || has_died_unrecorded(at, *writer));
}

} // namespace mmm::model
