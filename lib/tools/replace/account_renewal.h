// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Gives restored data the cluster's current accounts, and tests them, before the data replaces a
// host's. Account changes stay out of the binary log, so replaying the logs does not bring them.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/replace/current_accounts.h"

#include <string>

namespace mmm::replace {

struct RestoredDirectory {
    std::string path;
    bool catches_up = false; ///< the host will replicate what the primary has logged since
};

/// Runs a temporary server on the directory, without a binary log, so no GTID is created. Errors:
/// those of copies::ScratchServer; refused if the accounts cannot be created, or do not work.
Result<> renew_accounts(
    const copies::LocalServer& server,
    const RestoredDirectory& directory,
    const CurrentAccounts& accounts,
    const copies::Stopped& stopped,
    const copies::Tell& tell);

} // namespace mmm::replace
