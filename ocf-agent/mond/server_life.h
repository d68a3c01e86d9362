// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Decides when a server failure is reported to the cluster: once per server process, and never just
// because the server could not be asked. Pure.
#pragma once

#include "ocf-agent/mysql/server/hung_server.h"

#include <sys/types.h>

#include <optional>
#include <string>

namespace mmm::mond {

/// The failure to report to the cluster.
struct Failure {
    pid_t server = -1;
    std::optional<mysql::Hang> hang; ///< set if the server hangs; empty if it has ended
    std::string reason;
    bool is_supervised = false; ///< mysqld_safe may restart the server; only a stop prevents that

    bool operator==(const Failure&) const = default;
};

class ServerLife {
public:
    /// Records a running server, and forgets all that was known of the previous one.
    void found(pid_t server);

    /// Records any answer of the server, even a refusal. True if the server had been reported as
    /// hung.
    bool answered();

    /// Records that the server did not answer in time. A server that has never answered is assumed
    /// to be starting. It is left to the monitor, which the cluster waits for.
    std::optional<Failure> was_silent(mysql::Hang hang, std::string reason);

    /// Records that the server's process has ended.
    std::optional<Failure> ended();

    [[nodiscard]] std::optional<pid_t> server() const { return server_; }

    /// True if the server runs, has answered, and has not fallen silent since.
    [[nodiscard]] bool answers() const { return server_ && has_answered_ && !reported_; }

    /// True if the server runs, but has not answered yet and has not been reported as failed.
    [[nodiscard]] bool is_unheard() const { return server_ && !has_answered_; }

private:
    std::optional<pid_t> server_;
    bool has_answered_ = false;
    bool reported_ = false;
};

} // namespace mmm::mond
