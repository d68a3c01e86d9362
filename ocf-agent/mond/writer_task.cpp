// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/writer_task.h"

#include "lib/base/log.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mond/daemon_call.h"

#include <chrono>
#include <utility>

namespace mmm::mond {

namespace {

constexpr std::chrono::milliseconds role_interval{500};
/// Then the next child takes over.
constexpr std::chrono::minutes life_of_child{10};

} // namespace

WriterTask::WriterTask(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings)
    : call_(call)
    , settings_(settings)
    , task_(loop)
    , next_(loop)
{
}

void WriterTask::start(std::string name, Work work)
{
    name_ = std::move(name);
    work_ = work;
    look();
}

void WriterTask::look()
{
    next_.set_next(role_interval, [this] { look(); });
    if (task_.running() ||
        mysql::read_agent_state(settings_.resource).role.writer != call_.environment.node) {
        return;
    }
    log::failure(task_.begin(
        name_,
        [this](int) { work_(within(call_, life_of_child), settings_); },
        [](const Message&) {}));
}

} // namespace mmm::mond
