// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The survey: the writer checks who reads its binary log, and updates the record of its term with
// the findings. "Members" are the other hosts of the cluster. Pure.
#pragma once

#include "lib/model/server/preflight.h"
#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct WriterSurvey {
    /// The writer's facts before and after the members were queried.
    HostFacts self;
    ServerFacts after;
    std::vector<HostFacts> members;
    /// The client hosts of the connections that read the binary log, without ports.
    std::vector<std::string> readers;
    /// The names and addresses of all hosts of the cluster.
    std::vector<std::string> known_hosts;
    /// The server_ids of the replicas that are connected, as the writer lists them.
    std::vector<std::uint32_t> replica_ids = {};
    /// The server_ids of the cluster's other hosts, also of those that do not answer now.
    std::vector<std::uint32_t> host_ids = {};
    /// The cluster's other database hosts, including those that are not members now.
    std::vector<std::string> other_hosts = {};
    /// The other masters, including those that are not members now.
    std::vector<std::string> other_masters = {};
    /// The writer's GTID set before a reset of its binary log whose effect is not yet on record.
    Transactions before_reset = {};
    /// The hosts that are on record as having GTIDs that the writer has reused
    /// (LastComparison::has_reused_gtids).
    std::vector<std::string> with_reused_gtids = {};
    /// The hosts among `replica_ids` for which a promotion would use a bound, by their server_ids.
    /// They have left, and have not announced their return.
    std::map<std::uint32_t, std::string> departed = {};
    /// How many of the readers' connections are dead. That of a lost host lingers for minutes.
    unsigned dead_connections = 0;
};

struct WriterFindings {
    /// WriterRecord::strangers
    std::string strangers;
    /// For each member that cannot continue from the writer's binlog: why, and what to do.
    std::vector<Fault> cut_off;
    /// The hosts to add to WriterSurvey::with_reused_gtids.
    std::vector<std::string> newly_with_reused_gtids;
    /// True if those are all the hosts that the reset concerns.
    bool is_reset_judged = false;
    /// WriterRecord::broken_log: no member can continue from the writer's binlog, or the other
    /// master has reused GTIDs. No value if that is unknown, because no member has answered.
    std::optional<std::string> broken_log;
    /// True if a member that can be a source has everything the writer had before the survey.
    bool is_covered = false;
    /// True if commits wait for a replica, and an acknowledging member has all earlier
    /// transactions.
    bool has_second_copy = false;
    /// True if a departed host or one outside the cluster reads the binlog, and the members'
    /// answers do not match the writer's connections. Empty `strangers` then prove nothing, so the
    /// survey is repeated.
    bool is_inconclusive = false;
};

/// Returns the binlog readers that are not hosts of the cluster.
std::vector<std::string> foreign_readers(
    const std::vector<std::string>& readers, const std::vector<std::string>& known_hosts);

/// True if the member's receiver is connected to the writer.
bool is_connected(const HostFacts& member, const HostFacts& writer);

WriterFindings judge_survey(const WriterSurvey& survey);

/// The durability that the parameters ask for, and the durability in force on the writer now.
struct Waiting {
    Durability wanted = Durability::available;
    Durability in_force = Durability::available;
};

/// Returns the updated record. A warning is added at once, but is removed only when a member has
/// everything that was written meanwhile. `log_fault` names a setting that keeps changes out of the
/// binary log.
WriterRecord amend_term(
    WriterRecord term,
    const WriterFindings& findings,
    Waiting waiting,
    const std::string& log_fault);

/// Updates WriterRecord::replicas by the hosts that have answered. A host that is not in the
/// cluster any more is dropped only if `is_covered` (WriterFindings). False while one has to stay.
bool update_replicas(WriterRecord& term, const WriterSurvey& survey, bool is_covered);

} // namespace mmm::model
