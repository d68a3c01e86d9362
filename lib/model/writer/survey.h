// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the writer finds when it looks at those who read its binary log, and what the record of its
// term must say of that. Pure.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/model/writer/host_facts.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct WriterSurvey {
    /// The writer before and after the members were asked.
    HostFacts self;
    ServerFacts after;
    std::vector<HostFacts> members;
    /// Where the connections come from that read the binary log, without their ports.
    std::vector<std::string> readers;
    /// The names and addresses of all hosts of the cluster.
    std::vector<std::string> known_hosts;
};

struct WriterFindings {
    /// WriterRecord::strangers
    std::string strangers;
    /// For each member whose data the writer's log does not continue: why, and what to do.
    std::vector<std::string> cut_off;
    /// WriterRecord::broken_log: the log continues the data of no member. Nothing when no member
    /// has answered.
    std::optional<std::string> broken_log;
    /// A member that can hand its transactions on has all that the writer had before the survey.
    bool is_covered = false;
    /// Commits wait for a replica, and a member that acknowledges has all that was written before.
    bool has_second_copy = false;
};

/// The readers that are no hosts of the cluster.
std::vector<std::string> foreign_readers(
    const std::vector<std::string>& readers, const std::vector<std::string>& known_hosts);

/// The member's receiver is connected to the writer.
bool is_connected(const HostFacts& member, const HostFacts& writer);

WriterFindings judge_survey(const WriterSurvey& survey);

/// What the writer's commits shall wait for by the parameters, and what they wait for at present.
struct Waiting {
    Durability wanted = Durability::available;
    Durability in_force = Durability::available;
};

/// The record as it must be now. A doubt is added at once, and ends only when a member has all that
/// was written meanwhile. `log_fault` is a setting that keeps changes out of the binary log.
WriterRecord amend_term(
    WriterRecord term,
    const WriterFindings& findings,
    Waiting waiting,
    const std::string& log_fault);

} // namespace mmm::model
