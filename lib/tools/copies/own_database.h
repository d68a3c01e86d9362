// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The database of this host as the cluster runs it: for commands that copy or replace its data.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/model/cluster/mmm_view.h"
#include "lib/model/gtid/transactions.h"
#include "lib/tools/copies/local_server.h"

#include <optional>
#include <string>

namespace mmm::copies {

struct ThisHost {
    std::string name; ///< of the node
    LocalServer server;
    bool enabled = true; ///< false when an operator has taken the database down on all hosts
    /// mmm_clone, or a restore of the cluster, is about to replace this host's data.
    bool gets_transfer = false;
    model::MmmView roles;
    model::ClusterView view;
};

/// Asks Pacemaker, and reads the password of the agent. `database` names the resource where there
/// are several. Errors: those of the tools; bad_on_this_host when this is no host of a database.
Result<ThisHost> read_this_host(const std::string& database, Deadline deadline);

/// What the writer has; nothing when there is none, or it does not answer.
std::optional<model::Transactions> transactions_of_writer(const ThisHost& host, Deadline deadline);

/// A server of the database runs, starts or stops on some host.
bool runs_anywhere(const ThisHost& host);

} // namespace mmm::copies
