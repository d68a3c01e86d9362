// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One view of a cluster for people: whether all is well, whether a failover would work, and who
// replicates from whom. "mmm_control status" and the status page both show it. Pure.
#pragma once

#include "lib/model/server/waiting_settings.h"
#include "lib/tools/model/control/explanation.h"
#include "lib/tools/model/forecast/loss_forecast.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// From good to bad: of two findings the worse one counts.
enum class StatusLevel {
    ok,
    unknown, ///< nothing wrong was found, but something that matters could not be checked
    warning, ///< clients can write, and something needs an operator
    critical ///< clients cannot write, or two hosts may take writes
};

/// "ok", "unknown", "warning", "critical"
std::string_view to_text(StatusLevel level);

enum class StatusRole {
    writer,
    candidate, ///< a master that is not the writer: a failover may promote it
    replica
};

/// "writer", "candidate", "replica"
std::string_view to_text(StatusRole role);

/// One host. An empty optional means "unknown", except where a comment says otherwise.
struct StatusRow {
    std::string host = {};
    std::string address = {}; ///< the host's own
    StatusLevel level = StatusLevel::unknown;
    StatusRole role = StatusRole::replica;
    HostState state = HostState::unknown;
    std::string reason = {}; ///< why the host is not ONLINE; may be empty
    bool quarantined = false;
    bool running = false;                       ///< the cluster says that the server runs
    std::optional<bool> answers = std::nullopt; ///< unknown when the server was not asked
    /// A host's name, or an address outside the cluster. Empty text: the server has no source.
    std::optional<std::string> source = std::nullopt;
    std::optional<bool> replicating = std::nullopt; ///< both replication threads run
    std::optional<std::int64_t> lag_seconds = std::nullopt;
    /// The host sends semi-sync acknowledgements to the writer. False for the writer itself.
    std::optional<bool> acknowledging = std::nullopt;
    std::optional<std::string> version = std::nullopt;             ///< "MariaDB 10.11.6"
    std::optional<WaitingSettings> pending_restart = std::nullopt; ///< empty(): nothing waits
    std::vector<std::string> addresses = {};                       ///< "writer(192.168.0.70)"
    std::optional<LastComparison> comparison = std::nullopt;       ///< none: never compared
};

struct StatusVotes {
    unsigned present = 0; ///< with those of the quorum device, if it votes
    unsigned expected = 0;
    unsigned needed = 0;
    unsigned device = 0; ///< the quorum device's votes; 0 without a device
    bool device_votes = false;
};

enum class StatusFencing { unknown, ready, faulty, not_configured, off };

/// "unknown", "ready", "faulty", "not_configured", "off"
std::string_view to_text(StatusFencing fencing);

/// Text to show, and how to colour it.
struct StatusCell {
    std::string text = {};
    StatusLevel level = StatusLevel::ok;
};

/// A line below the table: "Votes", "Fencing", "Last backup", "Data compared".
struct StatusFact {
    std::string label = {};
    std::string text = {};
    StatusLevel level = StatusLevel::ok;
};

struct StatusView {
    std::int64_t taken_at = 0; ///< seconds since the epoch
    bool reachable = false;    ///< Pacemaker answered; if not, there are no rows
    std::string resource = {};
    StatusLevel level = StatusLevel::unknown;
    /// Two short sentences, without the level: "M1 is the writer. A failover to M2 would work now."
    std::string verdict = {};
    MonitorMode mode = MonitorMode::active;
    std::string writer = {};             ///< empty when there is none
    std::string standby_of = {};         ///< the external source of a standby cluster; else empty
    Outcome failover = Outcome::unknown; ///< the forecast for the loss of the writer
    std::string failover_to = {};        ///< empty for nobody
    std::vector<StatusRow> rows = {};    ///< sorted by name
    std::optional<bool> quorate = std::nullopt;
    std::optional<StatusVotes> votes = std::nullopt;
    StatusFencing fencing = StatusFencing::unknown;
    /// Empty when the node that looks has no record of a backup.
    std::optional<std::int64_t> backup_age_seconds = std::nullopt;
    std::vector<StatusFact> facts = {}; ///< votes, fencing, backup and comparison in words
    std::vector<Finding> warnings = {}; ///< only problems, each once, the most urgent first
};

/// What was found out beside the snapshot. Whatever is left out is shown as unknown.
struct StatusExtras {
    Result<Votes> votes = Error{Errc::unreachable, "Corosync was not asked"};
    /// forecast_loss() for the present writer. Without it the snapshot's writer_loss counts.
    std::optional<LossForecast> writer_loss = std::nullopt;
    /// Why no server was asked, and what to do about that; both empty when they were.
    std::string not_asked = {};
    std::string way_to_ask = {};
    NameValues server_errors = {}; ///< by host: why its server gave no answer, where that is known
};

/// `snapshot` and `roles` are made of `cluster_view`. If the snapshot is not reachable, only the
/// snapshot is read, so the other arguments may be empty values.
StatusView make_status_view(
    const ClusterSnapshot& snapshot,
    const ClusterView& cluster_view,
    const MmmView& roles,
    const StatusExtras& extras,
    LocalTime local_time);

inline constexpr std::array<std::string_view, 9> status_columns{
    "Host", "Role", "State", "Source", "Lag", "Acks", "Version", "Restart", "Addresses"};

/// A row in words, in the order of status_columns. "unknown" is what could not be read, and "-"
/// what does not apply. The addresses are separated by blanks.
std::array<StatusCell, status_columns.size()> status_cells(const StatusRow& row);

/// One JSON object on one line, without a line break. Unknown values are null.
std::string status_json(const StatusView& view);

} // namespace mmm::model
