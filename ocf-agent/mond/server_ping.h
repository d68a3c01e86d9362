// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pings the server over a persistent connection. A login blocks, so a child process logs in and
// hands the connection over. After that a ping is five bytes out and a few back, which the main
// loop sends and receives without the client library.
//
// A writer whose disk is full answers pings and accepts logins while commits wait for space. So a
// writer is asked about its binary log instead.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/fd.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/child_task.h"
#include "ocf-agent/mond/event_loop.h"
#include "ocf-agent/mysql/server/hung_server.h"
#include "ocf-agent/mysql/server/server_work.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::mond {

class ServerPing {
public:
    struct Handlers {
        /// Called when the server has answered or refused, and so is alive.
        EventLoop::Handler answered;
        /// Called when a ping exceeds check_timeout, or a login exceeds login_timeout(), unless the
        /// server is only busy.
        std::function<void(mysql::Hang hang, std::string reason)> silent;
        /// Only a writer is asked about its binary log.
        std::function<bool()> is_writer;
        /// Called with the binary log's directory at each login, if the server has a binary log.
        std::function<void(const std::string& directory)> log_found;
    };

    ServerPing(EventLoop& loop, const mysql::Settings& settings, Handlers handlers);
    ServerPing(const ServerPing&) = delete;
    ServerPing& operator=(const ServerPing&) = delete;
    ServerPing(ServerPing&&) = delete;
    ServerPing& operator=(ServerPing&&) = delete;
    ~ServerPing();

    /// Pings from now until stop(). Call this when a server runs.
    void start(pid_t server);
    void stop();

private:
    void ask();
    void log_in();
    void logged_in(Message message);
    void note_log(std::string_view description);
    void send_question();
    [[nodiscard]] bool asks_for_log() const;
    void discard_rest();
    void wait_for_late_answer();
    void receive();
    void disconnect();
    void was_silent(std::chrono::seconds limit);
    void was_answered();
    [[nodiscard]] bool is_busy();
    void note_trouble(const std::string& text);

    EventLoop& loop_;
    const mysql::Settings& settings_;
    Handlers handlers_;
    Timer next_;
    Timer patience_;
    ChildTask login_;
    Fd connection_;
    /// The binary log's directory; empty if there is no binary log.
    std::string log_directory_;
    std::vector<std::uint8_t> log_question_;
    /// True if the pending query is about the binary log.
    bool asked_log_ = false;
    std::vector<std::uint8_t> received_;
    bool waiting_ = false;
    /// True if the answer had not arrived when the next ping was due.
    bool late_ = false;
    Deadline answer_by_ = Deadline::after({});
    std::string trouble_;
    pid_t server_ = 0;
    /// Runs while an answer is late.
    std::optional<mysql::WorkMeter> work_;
    /// Set while the server is excused as busy.
    std::optional<Deadline> busy_until_;
};

} // namespace mmm::mond
