// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One server in a comparison: its rows, and how far it has replicated.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/server.h"
#include "lib/model/term/writer_record.h"
#include "lib/node/settings.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::control {

struct ComparedServer {
    std::string name;
    db::Connection rows; ///< has run model::exact_session
    std::unique_ptr<db::Server> replication;
    /// What the account lacks to see and lock everything.
    std::vector<std::string> missing_privileges;
    db::Endpoint endpoint; ///< of `rows`
    db::Account account;
    /// A quarantined host, which is compared as it is.
    bool is_apart = false;
    /// A read-only reference, in a cluster without a writer.
    bool is_at_rest = false;
    /// The last writer's record, for such a reference.
    std::optional<model::WriterRecord> last_term = std::nullopt;
    /// Its start has emptied its MEMORY tables.
    bool lacks_memory_rows = false;
    /// The session of read_gently(), once that has been called.
    std::optional<db::Connection> reader = std::nullopt;
};

/// Reads rows with `account`, and the state of replication with the agent's account.
/// Errors: those of a login.
Result<ComparedServer> open_compared_server(
    const mysql::Settings& settings, const std::string& name, const db::Account& account);

/// Opens another session like `rows`. Its statements have no time limit.
Result<db::Connection> open_reader(const ComparedServer& server);

/// Waits until `host` has applied all that `reference` has now. False at the deadline.
/// Errors: those of a query; refused if the host does not replicate, or the writer has moved.
Result<bool> wait_for_replica(ComparedServer& reference, ComparedServer& host, Deadline deadline);

/// How a comparison meets its operator.
struct CompareMonitor {
    /// Shows a line of progress, unless one was shown a moment ago.
    std::function<void(const std::string&)> tell;
    std::function<bool()> is_interrupted;
    /// True if the servers shall rest for twice as long as each chunk of rows has taken.
    bool is_gentle = false;
    /// True if a host that lacks the rows of its MEMORY tables gets them from the reference.
    bool refills = false;
    /// Returns a replica whose data is not in doubt, or null. It stands in for the reference when a
    /// table cannot be read there without blocking clients.
    std::function<ComparedServer*()> find_stand_in = [] { return nullptr; };
};

/// The error after Ctrl-C.
Error interruption();

/// wait_for_replica(), for as long as the host gains on the reference. Errors: as above; timeout;
/// refused after Ctrl-C.
Result<>
let_catch_up(ComparedServer& reference, ComparedServer& host, const CompareMonitor& monitor);

} // namespace mmm::control
