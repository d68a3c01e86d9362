// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server that lives and does not serve: noted by the monitoring daemon, so that no action waits
// for it a second time.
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
    mute,   ///< it answers nothing
    stalled ///< it lets clients in, and its disk takes nothing
};

/// Notes that the server was asked in vain, for why.
Result<>
note_hung_server(const std::string& resource, pid_t server, Hang hang, const std::string& why);

/// It answers again, or it is another one.
void forget_hung_server(const std::string& resource);

/// True when this very server was noted as stalled; or as mute, and does not greet a new client
/// either.
bool is_known_to_hang(const std::string& resource, const Settings& settings, pid_t server);

/// What a server says of itself before it is ended.
enum class LastWord {
    nothing, ///< it does not let the agent in
    stuck,   ///< it waits for something, for room on its disk for instance, and would not end by
             ///< itself
    closed,
    open ///< for writes
};

/// Takes login_timeout() at most. A closed server is stuck when it does not tell where its binary
/// log ends. An open one is not asked for that: commits that wait for a replica hold its log as
/// well.
LastWord ask_for_last_word(const Settings& settings, Deadline deadline);

/// While it lives: calls the handler, from a thread of its own, when this server is noted as hung.
/// Whoever waits for the server meanwhile need not wait any longer.
class HangWatch {
public:
    HangWatch(const std::string& resource, pid_t server, std::function<void()> handler);

private:
    std::jthread thread_;
};

} // namespace mmm::mysql
