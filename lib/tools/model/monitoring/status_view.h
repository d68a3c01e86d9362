// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One view of a cluster for people: whether all is well, whether a failover would work, and who
// replicates from whom. "mmm_control status" and the status page both show it. Pure.
#pragma once

#include "lib/model/server/waiting_settings.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

enum class StatusRole {
    writer,
    candidate, ///< a master that is not the writer: a failover may promote it
    replica
};

/// "writer", "candidate", "replica"
std::string_view to_text(StatusRole role);

/// One host. An empty optional means "unknown", except where a comment says otherwise.
struct StatusRow : SnapshotHost {
    StatusLevel level = StatusLevel::unknown;
    StatusRole role = StatusRole::replica;
    /// A host's name, or an address outside the cluster. Empty text: the server has no source.
    std::optional<std::string> source = std::nullopt;
    std::optional<bool> replicating = std::nullopt; ///< both replication threads run
    std::optional<std::int64_t> lag_seconds = std::nullopt;
    /// The host sends semi-sync acknowledgements to the writer. False for the writer itself.
    std::optional<bool> acknowledging = std::nullopt;
    std::optional<std::string> version = std::nullopt;             ///< "MariaDB 10.11.6"
    std::optional<WaitingSettings> pending_restart = std::nullopt; ///< empty(): nothing waits
    std::vector<std::string> addresses = {};                       ///< "writer(192.168.0.70)"
};

enum class StatusFencing { unknown, ready, faulty, not_configured, off };

/// "unknown", "ready", "faulty", "not_configured", "off"
std::string_view to_text(StatusFencing fencing);

/// Text to show, and how to colour it.
struct StatusCell {
    std::string text = {};
    StatusLevel level = StatusLevel::ok;
};

/// A line below the table: "Votes", "Fencing", "Durability", "Last backup", "Data compared".
struct StatusFact {
    std::string label = {};
    std::string text = {};
    StatusLevel level = StatusLevel::ok;
};

struct StatusView {
    ClusterSnapshot seen;
    std::vector<StatusRow> rows = {}; ///< sorted by name
    StatusFencing fencing = StatusFencing::unknown;
    /// Empty when no host has a record of a backup.
    std::optional<std::int64_t> backup_age_seconds = std::nullopt;
    std::vector<StatusFact> facts = {}; ///< votes, fencing, backup and comparison in words
};

StatusView make_status_view(const ClusterSnapshot& seen, LocalTime local_time);

inline constexpr std::array<std::string_view, 9> status_columns{
    "Host", "Role", "State", "Source", "Lag", "Acks", "Version", "Restart", "Addresses"};

/// A row in words, in the order of status_columns. "unknown" is what could not be read, and "-"
/// what does not apply. The addresses are separated by blanks.
std::array<StatusCell, status_columns.size()> status_cells(const StatusRow& row);

/// One JSON object on one line, without a line break. Unknown values are null.
std::string status_json(const StatusView& view);

} // namespace mmm::model
