// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The host's own server program on a directory that is not its data directory: to check a copy, and
// to write into it where replication goes on. Only root and the server's account reach it, by a
// unix socket; it replicates nothing, runs no events, writes no binary log, and needs no account.
#pragma once

#include "lib/base/result.h"
#include "lib/copies/child_program.h"
#include "lib/copies/local_server.h"
#include "lib/db/connection.h"
#include "lib/db/server.h"
#include "lib/model/copies/copy_position.h"
#include "lib/model/copies/copy_way.h"

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

class ScratchServer {
public:
    /// Starts it with the host's option file, and returns when it answers; crash recovery takes its
    /// time. The directory and all in it are given to the server's account. Errors: tool_failed
    /// with the end of its error log.
    static Result<ScratchServer> start(
        const LocalServer& server,
        const std::string& directory,
        const Stopped& stopped,
        const std::vector<std::string>& further_arguments = {});

    ScratchServer(ScratchServer&&) noexcept = default;
    ScratchServer& operator=(ScratchServer&&) = delete;
    ScratchServer(const ScratchServer&) = delete;
    ScratchServer& operator=(const ScratchServer&) = delete;
    ~ScratchServer(); ///< kills it, if it was not ended

    [[nodiscard]] Result<db::Connection> connect(Deadline deadline) const;

    /// The same in the terms of the agent.
    [[nodiscard]] Result<std::unique_ptr<db::Server>> connect_server(Deadline deadline) const;

    /// What the data of a MariaDB replica has from its source, by the data itself: what the copying
    /// tool was told may lack the transactions that were being committed at that moment.
    [[nodiscard]] Result<model::Transactions> replicated(Deadline deadline) const;

    /// Its unix socket.
    [[nodiscard]] std::string socket() const { return endpoint().socket; }

    /// Ends it in good order: its data needs no recovery then.
    Result<> end(Deadline deadline);

private:
    ScratchServer(std::string run_directory, ChildProgram program);
    static Result<ScratchServer> start_once(
        const LocalServer& server,
        const std::string& directory,
        const Stopped& stopped,
        const std::vector<std::string>& further);
    [[nodiscard]] db::Endpoint endpoint() const;
    Result<> wait_until_ready(const Stopped& stopped);

    std::string run_directory_;
    ChildProgram program_;
};

enum class CheckDepth {
    opens,   ///< each table is opened, and its first row read
    all_rows ///< CHECK TABLE reads everything
};

struct TableCheck {
    std::size_t tables = 0;
    /// "app.t: Table is marked as crashed"
    std::vector<std::string> faults;
};

Result<TableCheck>
check_tables(const ScratchServer& server, CheckDepth depth, const Stopped& stopped);

/// What remains to be done with a prepared copy before it is a host's data: a server starts on it,
/// each table is opened, and the position is written into it, so that whoever starts replication
/// needs to say no more than from whom. Returns up to where the copy has the data. Errors:
/// tool_failed when the server does not start or a table cannot be opened.
///
/// A closed server writes by itself, too (FLUSH, ANALYZE), and a copy of its data has that in its
/// position. A host with more of it than the writer would count as one with data of its own.
/// `at_writer` is what the writer has, if there is one.
Result<model::CopyPosition> finish_copy(
    const LocalServer& server,
    model::CopyWay way,
    const std::string& directory,
    const std::optional<model::Transactions>& at_writer,
    const Stopped& stopped);

} // namespace mmm::copies
