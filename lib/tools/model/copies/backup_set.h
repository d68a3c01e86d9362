// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The backups in one directory: which of them build on each other, which are kept, and whose host
// is copied. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/gtid/transactions.h"
#include "lib/model/server/server_facts.h"
#include "lib/tools/model/copies/copy_position.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/model/copies/stored_file.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

/// What a backup says of itself.
struct Backup {
    std::string name; ///< of its directory
    std::string host;
    std::string version; ///< of the server
    CopyWay way = CopyWay::mariadb_backup;
    CopyPosition position;
    std::string base; ///< the backup that an incremental one builds on; empty for a full one
    std::string lsn;  ///< for one that builds on this; may be empty
    StoredFile data;
    /// The list of the server's tables; without a name in the backups of version 0.1.
    StoredFile inventory;
    std::uint64_t data_bytes = 0; ///< of the server's data
    std::int64_t taken_at = 0;    ///< when the copy was complete, in seconds since the epoch
    std::string data_mark;        ///< tells the host's data from data that has replaced it since
    std::string cluster;          ///< the mark of its cluster; empty in the backups of version 0.1
    /// What the server wrote by itself, if it was closed: the writer may not have that.
    Transactions own;
    /// It is partial, or its host was quarantined. It is restored only if it is named.
    bool is_apart = false;
    std::string partial; ///< why its host may have lacked data; empty otherwise
    /// Its place among the backups (next_sequence()); 0 up to version 0.4.
    std::int64_t sequence = 0;
    std::string first_name; ///< that mmm_backup gave it; empty up to version 0.4
    bool is_renamed = false;
    std::string events; ///< the writer's model::EventRecord; empty up to version 0.4
    /// The user names of the agent and of replication; empty up to version 0.7.
    std::vector<std::string> users;

    /// What the writer had of its position, too.
    [[nodiscard]] Transactions shared() const
    {
        return position.transactions.of_writers().ahead_of(own);
    }

    [[nodiscard]] bool is_incremental() const { return !base.empty(); }
};

/// The order in which the backups were taken, whatever they are called now.
bool is_older(const Backup& one, const Backup& other);

/// For a new backup: the time, or more if the clock of an earlier backup was ahead of this one.
std::int64_t next_sequence(const std::vector<Backup>& backups, std::int64_t now);

/// Why a host's data may not be the writer's even when it has caught up; empty if nothing suggests
/// that. Such a host is no source of a clone, and its backups are partial.
std::string why_data_is_partial(const Host& host);

/// Why a replica's data is not current; empty if it is, and for the writer. `facts` are those of
/// its server now, which the cluster's checks follow by some seconds. Its backups are partial too.
std::string why_data_is_old(const Host& host, const ServerFacts& facts, std::int64_t max_backlog);

/// The backup with all that it builds on, the full one first. `name` empty: the last one. Errors:
/// bad_parameter for an unknown name, conflict when one of them is missing.
Result<std::vector<Backup>> chain_of(const std::vector<Backup>& backups, std::string_view name);

/// Where a restore shall end: at a time in seconds since the epoch, or at the last transactions.
struct RestoreEnd {
    std::optional<std::int64_t> time = std::nullopt;
    std::optional<Transactions> transactions = std::nullopt;
    /// Or right before this one transaction.
    std::optional<Transactions> before = std::nullopt;

    [[nodiscard]] bool is_given() const { return time || transactions || before; }
};

/// Those that have nothing from beyond that end, so that logs can go on from them to there.
std::vector<Backup> backups_before(std::vector<Backup> backups, const RestoreEnd& end);

/// The names of those that go, now that `taken` is among these backups of one cluster. The last
/// `keep` whole ones stay, and so do those that were renamed, the one with the latest data, and all
/// that these build on. A partial backup displaces only partial ones of its own host.
std::vector<std::string>
backups_to_remove(std::vector<Backup> backups, const Backup& taken, std::size_t keep);

/// The last backup of this host that an incremental one can build on; a null pointer for none.
const Backup*
base_for(const std::vector<Backup>& backups, std::string_view host, std::string_view version);

/// Why this host's data should not be copied now: it is the writer, lacks transactions, or another
/// host can be spared more easily. Empty when it is the one.
struct SpareChoice {
    std::string host;   ///< that can best be spared; empty for none
    std::string reason; ///< why it is not this one
};

SpareChoice choose_spare_host(const MmmView& roles, std::string_view self);

/// The addresses of the hosts, as far as they are known.
std::vector<std::string> home_of(const MmmView& roles);

/// True if the configuration comes from machines with other addresses, as when they were cloned
/// for staging. `recorded` is an earlier home_of().
bool is_copied_cluster(const MmmView& roles, const std::vector<std::string>& recorded);

} // namespace mmm::model
