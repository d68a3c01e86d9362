// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether a cluster is well: one observation, and one list of findings. Every display only filters
// and prints this list. Pure.
#pragma once

#include "lib/model/host/disk_usage.h"
#include "lib/model/host/known_backups.h"
#include "lib/model/host/reported_settings.h"
#include "lib/tools/model/control/remark.h"
#include "lib/tools/model/findings/backup_times.h"
#include "lib/tools/model/forecast/loss_forecast.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// All that one node has seen at one moment.
struct Observation : LossSituation {
    std::int64_t taken_at = 0;               ///< seconds since the epoch
    std::string unread;                      ///< why Pacemaker could not be read; empty if it was
    std::optional<LossForecast> writer_loss; ///< if the scheduler was asked
    BackupTimes backups;                     ///< of this node
    /// These two by host. Older agents do not tell.
    std::map<std::string, KnownBackups, std::less<>> known_backups;
    std::map<std::string, ReportedSettings, std::less<>> settings;
    /// By host, as each has last measured them. Older agents do not tell.
    std::map<std::string, std::vector<DiskSpace>, std::less<>> disks;
    /// Whether Pacemaker is carrying out changes. It is asked only if awaits_pacemaker().
    std::optional<bool> is_at_work;
    /// Together these tell clusters apart: Corosync's name, and the address of its first node.
    std::string cluster_name;
    std::string cluster_address;

    /// The newest times that any host knows, and the longest limits.
    [[nodiscard]] KnownBackups cluster_backups() const;
    /// Null if the host's server was not asked.
    [[nodiscard]] const HostFacts* server(std::string_view host) const;
    /// Empty if the host's figures may be old, because its server neither runs nor tries to start.
    [[nodiscard]] std::vector<DiskSpace> disks_of(const Host& host) const;
    /// True for a slave that would be ONLINE, were it not for the delay that it was given.
    [[nodiscard]] bool keeps_its_delay(const Host& host) const;
};

/// From good to bad.
enum class StatusLevel {
    ok,
    unknown, ///< something that matters could not be checked
    warning, ///< clients can write, and something needs an operator
    critical ///< clients cannot write, or two hosts may take writes
};

std::string_view to_text(StatusLevel level);

/// The levels, with two kinds of warning. Advice is about something that is not broken yet, so it
/// does not mark its host, and is the cause of no other finding.
enum class Weight { note, unknown, advice, warning, critical };

StatusLevel level_of(Weight weight);

/// Hooks hear of other findings at the second look. This one may be over by then.
constexpr std::string_view automatic_rebuild = "automatic_rebuild";

/// A server's answer that a finding quotes.
struct QuotedError {
    std::string server;
    unsigned number = 0; ///< 0 if unknown
    std::vector<std::string> witnesses = {};
    std::string effect = {}; ///< the finding's cause without the server's words
};

struct Finding : Remark {
    std::string_view code = {};
    Weight weight = Weight::note;
    std::string host = {};       ///< empty if the finding is about no single host
    bool is_consequence = false; ///< of another finding, and so only information
    std::string headline = {};   ///< its sentence in the verdict, if it has one
    std::string shown = {};      ///< its warning in "mmm_control show", if it has one
    bool is_ordered = false;     ///< it only says what an operator has ordered
    std::optional<QuotedError> error = {};
    std::size_t id = 0;
    std::size_t root = 0; ///< the id of the finding from which it follows, otherwise its own

    [[nodiscard]] StatusLevel level() const
    {
        return level_of(is_consequence ? Weight::note : weight);
    }

    [[nodiscard]] bool is_problem() const { return level() != StatusLevel::ok; }
};

Json finding_json(const Finding& finding);

struct Assessment {
    std::vector<Finding> findings; ///< the worst first, plain information last
    StatusLevel level = StatusLevel::ok;
    std::string verdict;                 ///< "M1 is the writer. A failover to M2 would work now."
    Outcome failover = Outcome::unknown; ///< if the writer were lost now
    std::string failover_to;             ///< empty for nobody
    /// For how long writes would stop (TimeAway::about); empty unless they would come back.
    std::optional<std::chrono::milliseconds> failover_time;
    /// True while planned work goes well, during which a failover may not work.
    bool is_maintenance = false;

    [[nodiscard]] std::vector<Finding> problems() const;
    /// True if there are problems, and the worst are of a kind that a switchover shows for a
    /// moment.
    [[nodiscard]] bool may_pass() const;

    /// The problems by code and host, which is how monitoring systems tell them apart.
    [[nodiscard]] std::map<std::pair<std::string, std::string>, std::vector<Finding>>
    grouped() const;
    /// What "why" prints: each cause, and then its effects. With a host, the other hosts' own lines
    /// are left out.
    [[nodiscard]] std::vector<Finding> about(std::string_view host) const;
};

Assessment assess(const Observation& seen, LocalTime local_time);

/// By what Pacemaker knows alone.
Assessment assess(const ClusterView& cluster, const MmmView& roles, LocalTime local_time);

/// The findings that "show" mentions, and then MySQL-MMM's own line for each host that is away.
std::vector<std::string> warnings_of_show(const ClusterView& cluster, const MmmView& roles);

} // namespace mmm::model
