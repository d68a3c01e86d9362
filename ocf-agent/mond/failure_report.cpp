// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/failure_report.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/node/agent_state.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mysql/host/judge.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/server/hung_server.h"

#include <string_view>
#include <utility>

namespace mmm::mond {

namespace {

using std::chrono::milliseconds;

constexpr int attempts = 5;
constexpr milliseconds pause_between{500};
constexpr milliseconds told_again_after{10000};
constexpr milliseconds tool_budget{5000};
constexpr std::string_view said_told = "told";

/// Only once there is a writer: a new attribute would delay the failover. The stop that follows
/// reports the state in any case, but two seconds later. A stop that comes first is not held up,
/// because the next promotion may be waiting for it.
void send_readers_away(int socket, const ocf::Call& call)
{
    constexpr milliseconds usual_failover{900};
    bool has_writer = false;
    wait_for(call.deadline.within(usual_failover), milliseconds(10), [&] {
        const auto& writer = mysql::read_agent_state(call.environment.resource).role.writer;
        has_writer = !writer.empty() && writer != call.environment.node;
        return has_writer || ChildTask::is_asked_to_finish(socket);
    });
    if (has_writer) {
        log::failure(mysql::withdraw_from_readers(call));
    }
}

/// In the child. The note of a hung server comes first: the cluster may be quicker than this
/// process. The host's own memory has time.
void tell(
    int socket,
    const ocf::Call& call,
    const mysql::Settings& settings,
    const Failure& failure,
    mysql::Urgency urgency)
{
    const auto& resource = call.environment.resource;
    if (failure.hang) {
        auto noted =
            mysql::note_hung_server(resource, failure.server, *failure.hang, failure.reason);
        if (!noted) {
            log::warning(noted.error().message);
        }
    }
    const auto told = mysql::tell_failure(
        call,
        settings,
        urgency,
        failure.is_supervised ? mysql::FirstStep::stop : mysql::FirstStep::move_role);
    if (urgency == mysql::Urgency::when_idle) {
        mysql::publish_silence(call, settings);
    } else {
        mysql::note_silence(call, settings);
        if (told) {
            send_readers_away(socket, call);
        }
    }
    send_message(socket, told ? said_told : told.error().message);
}

} // namespace

FailureReport::FailureReport(
    EventLoop& loop,
    const ocf::Call& call,
    const mysql::Settings& settings,
    std::function<bool()> acts)
    : call_(call)
    , settings_(settings)
    , acts_(std::move(acts))
    , task_(loop)
    , again_(loop)
{
}

void FailureReport::begin(const Failure& failure)
{
    log::error(cat(failure.reason, ": reporting the failure to the cluster"));
    failure_ = failure;
    remind();
}

void FailureReport::hold(const Failure& failure)
{
    failure_ = failure;
    repeat_later();
}

void FailureReport::remind(mysql::Urgency urgency)
{
    if (!failure_) {
        return;
    }
    urgency_ = urgency;
    again_.cancel();
    attempts_left_ = attempts;
    another_ = task_.running();
    if (!another_) {
        attempt();
    }
}

void FailureReport::repeat_later()
{
    again_.set(told_again_after, [this] {
        if (acts_()) {
            remind(mysql::Urgency::when_idle);
        } else {
            repeat_later();
        }
    });
}

void FailureReport::drop()
{
    failure_.reset();
    again_.cancel();
    attempts_left_ = 0;
}

void FailureReport::attempt()
{
    --attempts_left_;
    auto begun = task_.begin(
        "mmm-report",
        [this, failure = *failure_](int socket) {
            tell(socket, within(call_, tool_budget), settings_, failure, urgency_);
        },
        [this](const Message& message) { ended(message); });
    if (!begun) {
        ended({begun.error().message, {}});
    }
}

void FailureReport::ended(const Message& message)
{
    const bool another = std::exchange(another_, false);
    if (!failure_) {
        return;
    }
    if (another) {
        attempt();
    } else if (message.text == said_told) {
        repeat_later();
    } else {
        log::warning(
            message.text.empty() ? "the process that reports the failure was killed by a signal"
                                 : message.text);
        if (attempts_left_ > 0) {
            again_.set(pause_between, [this] { attempt(); });
        } else {
            repeat_later();
        }
    }
}

} // namespace mmm::mond
