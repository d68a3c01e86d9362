// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/quorum_watch.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/quorum.h"

#include <string_view>
#include <utility>

namespace mmm::mond {

namespace {

using std::chrono::milliseconds;

constexpr std::chrono::milliseconds quorum_interval{500};
constexpr milliseconds pause_after_trouble{500};

// What the child says; the time of the question follows.
constexpr std::string_view said_quorate = "quorate ";
constexpr std::string_view said_not = "not ";

/// In the child, until corosync or the daemon ends.
void ask_on(int socket, std::atomic<std::int64_t>& quorate_at)
{
    const auto quorum = cluster::Quorum::connect();
    if (!quorum) {
        send_message(socket, quorum.error().message);
        return;
    }
    for (bool was_quorate = false;;) {
        const auto at = uptime_ms();
        const auto quorate = quorum->is_quorate();
        if (!quorate) {
            send_message(socket, quorate.error().message);
            return;
        }
        if (*quorate && was_quorate) {
            quorate_at = at;
        } else if (!send_message(socket, cat(*quorate ? said_quorate : said_not, at))) {
            return;
        }
        was_quorate = *quorate;
        pause_for(quorum_interval);
    }
}

} // namespace

QuorumWatch::QuorumWatch(EventLoop& loop, Answered answered)
    : answered_(std::move(answered))
    , task_(loop)
    , again_(loop)
{
}

void QuorumWatch::start()
{
    if (!task_.running() && !again_.running()) {
        begin();
    }
}

void QuorumWatch::stop()
{
    again_.cancel();
    task_.end();
    quorate_at_.reset();
    trouble_.clear();
}

std::optional<std::int64_t> QuorumWatch::quorate_at() const
{
    const std::int64_t at = quorate_at_ ? quorate_at_->load() : 0;
    return at == 0 ? std::nullopt : std::optional(at);
}

void QuorumWatch::begin()
{
    quorate_at_ = share_memory<Moment>();
    if (!quorate_at_) {
        log::info(system_error("share memory with a process").message);
        ended();
        return;
    }
    auto begun = task_.begin(
        "mmm-quorum",
        [this](int socket) { ask_on(socket, *quorate_at_); },
        [this](const Message&) { ended(); },
        [this](const Message& message) { heard(message); });
    if (!begun) {
        log::warning(begun.error().message);
        ended();
    }
}

void QuorumWatch::heard(const Message& message)
{
    const std::string_view text = message.text;
    const bool quorate = text.starts_with(said_quorate);
    if (!quorate && !text.starts_with(said_not)) {
        if (std::exchange(trouble_, message.text) != message.text) {
            log::warning(message.text);
        }
        return;
    }
    trouble_.clear();
    const auto at =
        parse_number<std::int64_t>(text.substr((quorate ? said_quorate : said_not).size()));
    answered_(at.value_or(0), quorate);
}

void QuorumWatch::ended()
{
    again_.set(pause_after_trouble, [this] { begin(); });
}

} // namespace mmm::mond
