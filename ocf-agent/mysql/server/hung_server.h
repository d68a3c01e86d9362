// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server that is alive but does not serve. The monitoring daemon records that, so that no action
// waits for the server a second time.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/node/settings.h"

#include <sys/types.h>

#include <functional>
#include <string>
#include <thread>

namespace mmm::mysql {

enum class Hang {
    mute,   ///< the server does not answer at all
    stalled ///< the server accepts clients, but its disk or its commits hang
};

/// Records that the server hangs, and why.
Result<>
note_hung_server(const std::string& resource, pid_t server, Hang hang, const std::string& why);

/// Call this when the server answers again, or another server runs.
void forget_hung_server(const std::string& resource);

/// Whether a hang is on record. The server is not asked, and may answer again by now.
[[nodiscard]] bool is_noted_as_hung(const std::string& resource, pid_t server);

/// True if this server process was recorded as stalled, or was recorded as mute and still sends no
/// greeting to a new client.
bool is_known_to_hang(const std::string& resource, const Settings& settings, pid_t server);

/// The state of a server just before it is stopped.
enum class LastWord {
    nothing, ///< the agent cannot log in
    stuck,   ///< it waits for something, such as disk space, and would not exit by itself
    closed,
    open ///< writable
};

/// Takes login_timeout() at most. A read-only server counts as stuck if it does not report its
/// binlog position. A writable server is not asked for that: commits that wait for a replica block
/// its log as well.
LastWord ask_for_last_word(const Settings& settings, Deadline deadline);

/// While this object exists, calls the handler from a separate thread when the server is recorded
/// as hung. A caller that waits for the server can then stop waiting.
class HangWatch {
public:
    HangWatch(const std::string& resource, pid_t server, std::function<void()> handler);

private:
    std::jthread thread_;
};

} // namespace mmm::mysql
