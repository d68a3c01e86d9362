// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Looks at the cluster, at the history and at the servers, and makes a snapshot of it.
#pragma once

#include "lib/db/connection.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"
#include "snmp/writer_forecast.h"

#include <chrono>
#include <map>
#include <optional>
#include <string>

namespace mmm::monitoring {

/// Where a snapshot comes from; only tests replace the paths.
struct SnapshotSources {
    std::string resource; ///< database, or its clone; empty for the only one
    std::string tools = "/usr/sbin";
    std::string history_directory = model::lasting_directory;
    /// The account that asks the servers: one group [NAME] with a password.
    std::string monitor_file = "/etc/mmm-ha/monitor.cnf";
    /// Also the forecast for the loss of the writer, which may take 2 s more.
    bool with_forecast = false;
    std::string schedule_file; ///< keeps the scheduler's answer between runs; empty for none

    /// With MMM_PACEMAKER_TOOLS, MMM_HISTORY_DIRECTORY and MMM_MONITOR_FILE of the environment.
    static SnapshotSources of_environment();
};

/// What a snapshot was made of. All is empty when the cluster did not answer.
struct SnapshotBasis {
    model::ClusterView cluster = {};
    model::MmmView roles = {};
    model::ServersSeen servers = {};
    model::NameValues server_errors = {}; ///< by host: why its server gave no answer
    bool has_account = false; ///< a usable monitoring account, without which no server is asked
    std::optional<model::LossForecast> writer_loss = std::nullopt; ///< if the scheduler was asked
};

/// At most 3 s, however the cluster and the servers are; some 30 ms when they are well.
class SnapshotReader {
public:
    explicit SnapshotReader(SnapshotSources sources);

    /// Failures are part of the snapshot; why servers cannot be asked is logged when it changes.
    model::ClusterSnapshot read();

    /// Of the last read().
    [[nodiscard]] const SnapshotBasis& basis() const { return basis_; }

private:
    model::ServersSeen ask_servers(const model::ClusterView& view, const model::MmmView& roles);
    model::Outcome foresee(
        const model::ClusterView& view,
        const model::MmmView& roles,
        const model::ServersSeen& servers);
    std::vector<model::HistoryEntry> read_history(const std::string& resource);
    std::optional<db::Account> read_account();
    void tell_once(const std::string& about, const std::string& what);

    SnapshotSources sources_;
    WriterForecast forecast_;
    SnapshotBasis basis_;
    std::map<std::string, std::string> told_;
};

/// The last snapshot, taken anew when somebody asks and it is older than max_age.
class SnapshotCache {
public:
    SnapshotCache(SnapshotReader reader, std::chrono::seconds max_age);

    /// What was taken at the same moment stays the same object.
    const model::ClusterSnapshot& get();

    /// Of the snapshot that get() returned last.
    [[nodiscard]] const SnapshotBasis& basis() const { return reader_.basis(); }

    /// Changes with each new snapshot.
    [[nodiscard]] unsigned generation() const { return generation_; }

private:
    SnapshotReader reader_;
    std::chrono::seconds max_age_;
    model::ClusterSnapshot snapshot_;
    std::optional<std::chrono::steady_clock::time_point> taken_;
    unsigned generation_ = 0;
};

} // namespace mmm::monitoring
