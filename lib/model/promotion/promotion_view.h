// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The inputs of a promotion other than the facts read from the servers. Pure.
#pragma once

#include "lib/model/host/data_standing.h"
#include "lib/model/notes/own_data.h"
#include "lib/model/notes/power_loss.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// Possible evidence of a writer that took writes before its term was recorded (late_records.h).
struct LateRecords {
    /// The host that the cluster was about to promote after the last recorded term, as announced to
    /// `self`. Empty if there was none.
    std::string promoted_since;
    /// The last term of each master, as that master reports it. A power loss erases the report.
    std::map<std::string, std::uint64_t, std::less<>> own_moves;
    /// The address under which replicas know each other master. Set only if `self` is the last
    /// writer.
    std::map<std::string, std::string, std::less<>> other_masters;
};

/// What speaks for or against the cluster's records being the latest (last_term.h).
enum class Records {
    current,
    /// No member has seen a writer since it joined, so all may have started on a saved cib.xml.
    unconfirmed,
    outdated, ///< a record was removed, or a saved configuration has replaced it
    none_yet, ///< nothing that is stored tells of any term
    restored  ///< all hosts were restored from a backup, and no term has begun since
};

/// The durability setting, the cluster's records, and the operator's override.
struct PromotionRules {
    Durability durability = Durability::available;
    /// True if the parameter is not set.
    bool is_durability_default = false;
    /// The last term; none before the first writer.
    std::optional<WriterRecord> record;
    /// Empty if every term is known to be recorded.
    std::optional<LateRecords> late = LateRecords{};
    /// A host that does not answer, and may have committed alone although `record` does not say so
    /// (lib/model/writer/alone.h); empty if there is none.
    std::string unheard_node;
    Records records = Records::current;
    /// The hosts that may have been the writer, whether they run or not.
    std::vector<std::string> masters;
    /// What hosts say by their notes. A host with version 0.4.0 or an earlier one says nothing.
    std::map<std::string, NotesReport, std::less<>> reports;
    /// The last writer's GTID set when it was made read-only. Empty if it was not demoted cleanly,
    /// or has been restarted since.
    std::optional<Transactions> closed;
    /// True if `self` is the last writer, and none of its writes in that term were rolled back or
    /// lost.
    bool has_all_it_wrote = false;
    /// True if `self` wrote transactions as the writer that are no longer in its binlog.
    bool has_lost_own = false;
    /// The cluster's Transactions::highest_billion(), also of data that it has given up.
    std::uint64_t highest_billion = 0;
    /// True if `self` has LastComparison::is_inherited.
    bool has_inherited_data = false;
    /// What is on record about the rows of `self`, with durability=lossless.
    std::optional<LastComparison> comparison;
    std::optional<UncheckedTables> crash;
    /// What somebody has written on `self` while it was read-only and the writer went on. The
    /// other hosts would apply that later than `self` has, on top of newer rows.
    std::string local_writes;
    /// True if the last writer's host lost power before its server had synced all commits.
    bool writer_lost_end = false;
    /// Every host of the database, whether it runs or not.
    std::vector<std::string> hosts;
    /// For each host that has left or has stopped acknowledging: the most it can have acknowledged.
    std::map<std::string, Transactions, std::less<>> departed;
    /// Hosts that may have lost transactions that they had acknowledged.
    UnprovenHosts unproven;
    /// The scheduled events ("schema.name") that the last writer ran. No value if they are unknown;
    /// the events that are enabled then stay enabled.
    std::optional<std::vector<std::string>> events;
    /// Without GTID: the position at which `self` continues in the binlog of the host that is
    /// ahead, or why that position is uncertain. Empty if no host is ahead.
    std::optional<Result<LogPlace>> catch_up;
    /// The address under which replicas know the last writer. With GTID it is set only if the last
    /// writer is the candidate.
    std::string last_writer_address;
    /// Why a former writer may still be writable (former_writer.h); empty if none can be.
    std::string possible_writer = {};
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

    /// What the new writer's commits wait for. A cluster that has run with the earlier default may
    /// have no replica to wait for, so its writer changes over later (change_to_lossless.h).
    [[nodiscard]] Durability opening_durability() const
    {
        const bool has_run_available = rules.record
                                           ? rules.record->durability == Durability::available
                                           : self.facts && !self.facts->read_only;
        return rules.is_durability_default && has_run_available ? Durability::available
                                                                : rules.durability;
    }

    /// True if the cluster is a standby, and the promotion takes over from its external source.
    [[nodiscard]] bool is_cut_over() const
    {
        return rules.record && is_outside(rules.record->writer);
    }

    [[nodiscard]] bool was_writer(const std::string& host) const
    {
        return rules.record && rules.record->writer == host;
    }
};

/// Returns the transactions of another host (`known`) that `reach` lacks. Transactions that
/// originated on a read-only MariaDB server block no promotion and are ignored: such a server logs
/// them in a separate GTID domain.
inline Transactions lacking(const Transactions& known, const Transactions& reach)
{
    return known.of_writers().ahead_of(reach);
}

} // namespace mmm::model
