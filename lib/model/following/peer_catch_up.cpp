// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/peer_catch_up.h"

#include "lib/model/following/follow_by_gtid.h"
#include "lib/model/following/stopped_replicas.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool is_safe_to_fetch_from(const HostFacts& peer, const ServerFacts& self, const WriterRecord& last)
{
    // With semi-sync a commit may still wait there, which no host has confirmed.
    if (!peer.facts || peer.facts->semi_sync.source_enabled ||
        !why_no_source(*peer.facts).empty()) {
        return false;
    }
    const auto theirs = peer.facts->executed.of_writers();
    // The ring would bring a MySQL master's own transactions to all hosts anyway.
    const bool shares_own = peer.is_master && self.family == ServerFamily::mysql;
    const auto foreign =
        shares_own ? theirs.without(theirs.written_by(peer.facts->identity)) : theirs;
    const bool has_only_recorded =
        peer.name == last.writer || foreign.beyond_is_written_by(last.identity, last.opened);
    return has_only_recorded &&
           theirs.covers(without_local_writes(self.held(), self.family, last)) &&
           !theirs.ahead_of(self.executed).empty();
}

} // namespace

Transactions
without_local_writes(const Transactions& all, ServerFamily family, const WriterRecord& last)
{
    if (family == ServerFamily::mariadb) {
        return all.of_writers();
    }
    const auto later = all.without(last.opened);
    return all.without(later.without(later.written_by(last.identity)));
}

std::optional<ReplicateFrom> plan_peer_catch_up(
    const HostFacts& self, const std::vector<HostFacts>& peers, const WriterRecord& last)
{
    const auto is_writable = [](const HostFacts& host) {
        return host.facts && !host.facts->read_only;
    };
    if (!self.facts || !self.facts->uses_gtid || self.name == last.writer || is_writable(self) ||
        std::ranges::any_of(peers, is_writable) || !why_no_source(*self.facts).empty() ||
        has_failed_applier(*self.facts)) {
        return std::nullopt;
    }
    const HostFacts* source = nullptr;
    for (const auto& peer : peers) {
        if (is_safe_to_fetch_from(peer, *self.facts, last) &&
            (source == nullptr ||
             !source->facts->executed.covers(peer.facts->executed.of_writers()))) {
            source = &peer;
        }
    }
    if (source == nullptr || (self.replicates_from(*source) && self.facts->link->running())) {
        return std::nullopt;
    }
    const auto& theirs = *source->facts;
    return ReplicateFrom{
        .host = source->name,
        .address = source->address,
        .left_out = left_out(theirs, theirs.executed.of_writers()),
        .known_own = known_own(*self.facts, theirs)};
}

} // namespace mmm::model
