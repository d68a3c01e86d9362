// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Whether clients get a connection, and whether their writes get through. The texts have no running
// numbers, because each new text is written to the cluster. Pure.
#pragma once

#include "lib/model/host/doubts.h"
#include "lib/model/server/error_log.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

/// LockWait::holder for a transaction without a session.
inline constexpr const char* holder_without_session =
    "no session (XA RECOVER lists it, unless it is being rolled back)";

/// The client that has waited longest for a row or a table.
struct LockWait {
    std::chrono::seconds time{0};
    bool is_for_row = false;
    std::string holder =
        {}; ///< "session 7 of app@10.0.0.5", the oldest that may hold the lock; or empty
};

/// One look at a server's counters and sessions.
struct ClientLook {
    bool is_writer = false;
    std::uint64_t connected = 0; ///< without the connection that looks
    std::uint64_t limit = 0;     ///< max_connections
    // Since the server's start:
    std::uint64_t refused = 0;          ///< for want of a connection
    std::uint64_t inserts = 0;          ///< statements, whether they have succeeded or not
    std::uint64_t logged = 0;           ///< transactions with something for the binary log
    std::uint64_t rollbacks = 0;        ///< in the engines, of statements and transactions
    std::uint64_t wanted_rollbacks = 0; ///< ROLLBACK statements

    std::string most_connected = {}; ///< "app@10.0.0.5"
    LockWait wait = {};
    /// On a replica whose SQL thread waits for a client's lock: LockWait::holder.
    std::optional<std::string> applier_waits_for = std::nullopt;
    bool has_uncommitted_changes = false;

    [[nodiscard]] bool is_nearly_full() const { return 10 * connected >= 9 * limit; }
};

class ClientTroubles {
public:
    std::vector<Doubt> judge(const ClientLook& look);

    /// For a server that has not even the administrator's connection left.
    [[nodiscard]] Doubt of_full_server() const;

    /// True if the next look decides something, and should come soon.
    [[nodiscard]] bool is_suspicious() const { return fruitless_looks_ == 1; }

private:
    std::optional<ClientLook> last_;
    int fruitless_looks_ = 0;
};

Doubt doubt_of_slow_login();

/// `log` is the file in which the server has reported the damage.
Doubt doubt_of_damage(const LoggedDamage& damage, const std::string& log, const std::string& host);

/// The commit guard holds all clients back, or only the answers of those that wait.
Doubt doubt_of_hold(bool serves_reads);

} // namespace mmm::model
