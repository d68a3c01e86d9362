// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The host's own server program on a directory that is not its data directory: to check a copy, to
// replay logs, and to write into the copy where replication goes on. It can change no file of the
// host's server (host_files.h). Only root and the server's account reach it, by a unix socket; it
// fetches from no source, runs no events, and writes no binary log.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"
#include "lib/db/server.h"
#include "lib/tools/copies/child_program.h"
#include "lib/tools/copies/local_server.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace mmm::copies {

/// In the directory of a scratch server: its socket, its logs and its temporary files. It is
/// removed with the server.
constexpr std::string_view scratch_folder = ".mmm-scratch";

struct ScratchWish {
    /// The server loads the accounts and plugins of the data, without which it takes no statement
    /// about accounts or events. It has an account of ours until end().
    bool with_accounts = false;
    std::string data_folder = {}; ///< where in the directory the data is, if not at its top
    std::vector<std::string> arguments = {};
    std::uint64_t memory = 128U << 20U; ///< bytes of its buffer pool
};

class ScratchServer {
public:
    /// Starts it with the host's options, and returns when it answers; crash recovery takes its
    /// time. The directory belongs to the server's account. Errors: tool_failed with the end of
    /// its error log.
    static Result<ScratchServer> start(
        const LocalServer& server,
        const std::string& directory,
        const Stopped& stopped,
        const ScratchWish& wish = {});

    /// The same for whoever reads every table: with accounts if the data has plugins of its own.
    static Result<ScratchServer> start_with_engines(
        const LocalServer& server,
        const std::string& directory,
        const Stopped& stopped,
        ScratchWish wish = {});

    ScratchServer(ScratchServer&&) noexcept = default;
    ScratchServer& operator=(ScratchServer&&) = delete;
    ScratchServer(const ScratchServer&) = delete;
    ScratchServer& operator=(const ScratchServer&) = delete;
    ~ScratchServer(); ///< kills it, if it was not ended

    [[nodiscard]] Result<db::Connection> connect(Deadline deadline) const;

    /// Logs in with an account of the data. Needs ScratchWish::with_accounts.
    [[nodiscard]] Result<db::Connection>
    connect_as(const db::Account& account, Deadline deadline) const;

    /// connect() in the terms of the agent.
    [[nodiscard]] Result<std::unique_ptr<db::Server>> connect_server(Deadline deadline) const;

    /// What the data has from other servers, by the data itself. On MariaDB what the copying tool
    /// was told may lack the transactions that were being committed at that moment.
    [[nodiscard]] Result<model::Transactions> replicated(Deadline deadline) const;

    /// Its unix socket.
    [[nodiscard]] std::string socket() const;

    /// Whether it has ended by itself within a moment.
    [[nodiscard]] bool has_ended(std::chrono::milliseconds moment);

    /// The errors in its log.
    [[nodiscard]] std::string errors() const;

    /// Ends it in good order, for as long as it works on that: its data needs no recovery then.
    Result<> end(std::chrono::milliseconds patience = std::chrono::minutes(10));

private:
    ScratchServer(std::string folder, Fd opened, db::Account account, ChildProgram program);
    /// If the server does not come up, `logged` gets the errors of its log.
    static Result<ScratchServer> start_once(
        const LocalServer& server,
        const std::string& directory,
        const Stopped& stopped,
        const ScratchWish& wish,
        std::string& logged);
    [[nodiscard]] db::Endpoint endpoint() const;
    Result<> wait_until_ready(const Stopped& stopped);

    std::string folder_;
    Fd opened_; ///< the same; not valid when there is nothing to remove
    db::Account account_;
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

/// Errors: tool_failed when a table cannot be opened.
Result<> open_all_tables(const ScratchServer& server, const Stopped& stopped);

} // namespace mmm::copies
