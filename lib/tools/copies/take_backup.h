// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Takes a backup of the local server into a store.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/copies/store.h"
#include "lib/tools/model/copies/backup_set.h"

#include <string>
#include <vector>

namespace mmm::copies {

struct BackupWish {
    std::string host;             ///< the name of this host
    std::string compression = {}; ///< "gzip", "zstd"; empty: none
    /// Only what has changed since the last backup of this host; a full one where there is none to
    /// build on.
    bool incremental = false;
    std::string cluster = {};     ///< the mark of this cluster
    bool is_apart = false;        ///< this host is quarantined
    std::string partial = {};     ///< model::why_data_is_partial()
    std::string events = {};      ///< events_of_cluster()
    std::uint64_t limit_rate = 0; ///< bytes of the server's data a second; 0: as fast as it goes
    bool checks_space = true;
    Tell tell = {};                      ///< how far it has got; may be empty
    std::vector<std::string> users = {}; ///< of the agent and of replication
};

struct BackupPlan {
    model::CopySource source;
    model::CopyChoice choice;
    std::string base; ///< the backup that it will build on; empty for a full one
    std::string after_lsn;
    model::ServerFacts facts;
    std::string partial = {}; ///< as in the wish, or as the server itself says
};

/// Looks, and changes nothing. Errors: those of choose_copy_way(); refused when the server would
/// have to stand still, or when there is no room.
Result<BackupPlan>
plan_backup(const LocalServer& server, const Store& store, const BackupWish& wish);

/// A backup that fails leaves nothing behind. One that DDL has spoilt is taken again.
Result<model::Backup> take_backup(
    const LocalServer& server, const Store& store, const BackupWish& wish, const BackupPlan& plan);

} // namespace mmm::copies
