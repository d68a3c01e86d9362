// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/alone_watch.h"

#include "lib/base/log.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mysql/replication/going_alone.h"

#include <chrono>

namespace mmm::mond {

namespace {

constexpr std::chrono::milliseconds role_interval{500};
/// Then the next child takes over.
constexpr std::chrono::minutes life_of_child{10};

} // namespace

AloneWatch::AloneWatch(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings)
    : call_(call)
    , settings_(settings)
    , task_(loop)
    , next_(loop)
{
}

void AloneWatch::start()
{
    if (settings_.continues_alone) {
        look();
    }
}

void AloneWatch::look()
{
    next_.set_next(role_interval, [this] { look(); });
    if (task_.running() ||
        mysql::read_agent_state(settings_.resource).role.writer != call_.environment.node) {
        return;
    }
    log::failure(task_.begin(
        "mmm-alone",
        [this](int) { mysql::watch_acknowledgements(within(call_, life_of_child), settings_); },
        [](const Message&) {}));
}

} // namespace mmm::mond
