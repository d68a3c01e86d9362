// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a promotion goes by, besides the facts of the servers. Pure.
#pragma once

#include "lib/model/notes/power_loss.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// What may tell of a writer that served before its term was on record (late_records.h).
struct LateRecords {
    /// Whom the cluster was about to promote after the last term on record, as `self` was told.
    /// Empty when there was none.
    std::string promoted_since;
    /// The last term of each master, by that master's own word. A master forgets that word when it
    /// loses its power.
    std::map<std::string, std::uint64_t, std::less<>> own_moves;
    /// The address by which replicas name each other master; only when `self` is the last writer.
    std::map<std::string, std::string, std::less<>> other_masters;
};

/// The profile, what the cluster remembers, and the operator's word.
struct PromotionRules {
    Durability durability = Durability::available;
    /// The last term; none before the first writer.
    std::optional<WriterRecord> record;
    /// Nothing when every term is known to be on record.
    std::optional<LateRecords> late = LateRecords{};
    /// The other node of a cluster of two, when `record` may be outdated: that node may have
    /// recorded more while `self` was out of the cluster (lib/model/writer/alone.h). Else empty.
    std::string unheard_node;
    /// What the last writer had when it was closed; none when it was not closed in good order, or
    /// has been started again since.
    std::optional<Transactions> closed;
    /// `self` is the last writer, and nothing that it wrote as such was rolled back or got lost.
    bool has_all_it_wrote = false;
    /// `self` wrote transactions as the writer that its log does not have any more.
    bool has_lost_own = false;
    /// The last writer's host has lost its power, and the server had not synced all it committed.
    bool writer_lost_end = false;
    /// Every host of the database, whether it runs or not.
    std::vector<std::string> hosts;
    /// The most that hosts can have acknowledged which have left, or have ceased to acknowledge.
    std::map<std::string, Transactions, std::less<>> departed;
    /// Hosts that may have lost what they had acknowledged.
    UnprovenHosts unproven;
    /// The scheduled events ("schema.name") that the last writer ran; none when nobody knows, and
    /// then those stay enabled that are.
    std::optional<std::vector<std::string>> events;
    /// Without GTID: where `self` goes on in the log of the host that is ahead of it, or why that
    /// is not certain; none when no host is.
    std::optional<Result<LogPlace>> catch_up;
    /// By which replicas name the last writer; with GTID only when that is the host to be promoted.
    std::string last_writer_address;
    /// Who accepted that transactions may be lost, and when; empty when nobody did.
    std::string loss_accepted;
};

/// The host to be promoted, the other hosts that were asked, and the rules.
struct PromotionView {
    const HostFacts& self;
    const std::vector<HostFacts>& peers;
    const PromotionRules& rules;

    /// Null for a host whose server has not answered.
    [[nodiscard]] const HostFacts* answer_of(const std::string& host) const
    {
        if (host == self.name) {
            return &self;
        }
        const auto found = std::ranges::find(peers, host, &HostFacts::name);
        return found != peers.end() && found->facts ? &*found : nullptr;
    }

    [[nodiscard]] bool is_lossless() const { return rules.durability == Durability::lossless; }

    /// The cluster is a standby, and the promotion takes over from its source.
    [[nodiscard]] bool is_cut_over() const
    {
        return rules.record && is_outside(rules.record->writer);
    }

    [[nodiscard]] bool was_writer(const std::string& host) const
    {
        return rules.record && rules.record->writer == host;
    }
};

/// What `reach` lacks of what is known of another host. What a read-only server of MariaDB logged
/// by itself keeps nobody out: such a server has a GTID domain of its own.
inline Transactions lacking(const Transactions& known, const Transactions& reach)
{
    return known.of_writers().ahead_of(reach);
}

} // namespace mmm::model
