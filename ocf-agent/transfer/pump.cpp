// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/pump.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/tools/copies/pace.h"
#include "lib/tools/copies/piped_program.h"
#include "ocf-agent/transfer/frames.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <optional>
#include <span>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace mmm::transfer {

namespace {

using std::chrono::milliseconds;
using Clock = std::chrono::steady_clock;

constexpr std::size_t piece_size = 256U << 10U;
constexpr int second_ms = 1000;
constexpr milliseconds ready_limit{180000};

/// Runs the work in a thread, with one end of a pipe that it closes at its end.
class Working {
public:
    Working(CopyWork work, Fd file, Stopped stopped)
        : work_(std::move(work))
        , file_(std::move(file))
        , stopped_(std::move(stopped))
        , thread_([this] {
            result_ = work_(file_.get(), [this] { return given_up_ || stopped_(); });
            file_.reset();
        })
    {
    }

    Working(const Working&) = delete;
    Working(Working&&) = delete;
    Working& operator=(const Working&) = delete;
    Working& operator=(Working&&) = delete;

    ~Working()
    {
        given_up_ = true;
        if (thread_.joinable()) {
            thread_.join();
        }
    }

    Result<> wait()
    {
        thread_.join();
        return result_;
    }

private:
    CopyWork work_;
    Fd file_;
    Stopped stopped_;
    Result<> result_;
    std::atomic<bool> given_up_ = false;
    std::thread thread_; // last: it uses the others
};

/// The next piece; empty at the end of the file, nothing when there is none within a second.
std::optional<std::span<const std::byte>> next_piece(const Fd& from, std::vector<std::byte>& buffer)
{
    pollfd polled{from.get(), POLLIN, 0};
    if (::poll(&polled, 1, second_ms) <= 0) {
        return std::nullopt;
    }
    const auto got = ::read(from.get(), buffer.data(), buffer.size());
    if (got < 0) {
        return errno == EINTR ? std::nullopt : std::optional(std::span<const std::byte>());
    }
    return std::span<const std::byte>(buffer).first(static_cast<std::size_t>(got));
}

Result<>
send_pieces(tls::Stream& stream, const Fd& from, std::uint64_t limit_rate, const Stopped& stopped)
{
    // The other host has to hear something every second.
    std::vector<std::byte> buffer(
        limit_rate == 0 ? piece_size : std::min<std::uint64_t>(piece_size, limit_rate));
    copies::Throttle throttle(limit_rate);
    while (!stopped()) {
        const auto piece = next_piece(from, buffer);
        if (piece && piece->empty()) {
            return {};
        }
        RETURN_IF_ERROR(
            piece ? send_frame(stream, FrameKind::data, *piece)
                  : send_text(stream, FrameKind::alive, ""));
        throttle.count(piece ? piece->size() : 0);
    }
    return Error{Errc::conflict, "the transfer was stopped"};
}

Result<> write_to_work(const Fd& to, std::span<const std::byte> bytes)
{
    while (!bytes.empty()) {
        const auto written = ::write(to.get(), bytes.data(), bytes.size());
        if (written < 0 && errno != EINTR) {
            return system_error("pass on the received data");
        }
        bytes = bytes.subspan(static_cast<std::size_t>(std::max<ssize_t>(written, 0)));
    }
    return {};
}

/// Takes frames until the copy is complete.
class Taking {
public:
    Taking(tls::Stream& stream, Fd to, milliseconds stall, const OnProgress& on_progress)
        : stream_(stream)
        , to_(std::move(to))
        , stall_(stall)
        , on_progress_(on_progress)
    {
    }

    Result<ReceivedCopy> run()
    {
        Frame frame;
        for (;;) {
            RETURN_IF_ERROR(receive_frame(stream_, frame));
            if (frame.kind == FrameKind::end) {
                to_.reset();
                return copy_;
            }
            if (frame.kind == FrameKind::failure) {
                copy_.failure = frame.text();
                return copy_;
            }
            RETURN_IF_ERROR(take(frame));
        }
    }

private:
    Result<> take(const Frame& frame)
    {
        const auto now = Clock::now();
        if (frame.kind == FrameKind::data) {
            RETURN_IF_ERROR(write_to_work(to_, frame.content));
            copy_.bytes += frame.content.size();
            last_data_ = Clock::now(); // our own disk may have held us up
        } else if (now - last_data_ > stall_) {
            return no_data(stall_);
        }
        if (now - told_ >= std::chrono::seconds(1)) {
            told_ = now;
            on_progress_(copy_.bytes, frame.kind == FrameKind::alive ? frame.text() : "");
        }
        return {};
    }

    tls::Stream& stream_;
    Fd to_;
    milliseconds stall_;
    const OnProgress& on_progress_;
    ReceivedCopy copy_;
    Clock::time_point last_data_ = Clock::now();
    Clock::time_point told_ = Clock::now();
};

/// False when the connection has ended, or nobody is ready in time.
bool wait_until_ready(tls::Stream& stream, const std::function<bool()>& is_ready)
{
    const auto deadline = Deadline::after(ready_limit);
    while (!is_ready()) {
        if (deadline.passed() ||
            !send_text(stream, FrameKind::alive, "the source's server is not available")) {
            return false;
        }
        std::this_thread::sleep_for(milliseconds(second_ms));
    }
    return true;
}

Result<> send_copy_once(
    tls::Stream& stream,
    const CopyWork& produce,
    std::uint64_t limit_rate,
    const Stopped& stopped,
    bool& work_failed)
{
    auto pipe = copies::make_pipe();
    RETURN_IF_ERROR(pipe);
    Working work(produce, std::move(pipe->in), stopped);
    auto sent = send_pieces(stream, pipe->out, limit_rate, stopped);
    pipe->out.reset(); // the work ends when nobody reads any more
    RETURN_IF_ERROR(sent);
    if (auto made = work.wait(); !made) {
        work_failed = send_text(stream, FrameKind::failure, made.error().message).has_value();
        return made;
    }
    return send_text(stream, FrameKind::end, "");
}

} // namespace

Error no_data(milliseconds stall)
{
    return Error{
        Errc::timeout,
        cat("no data has come for ",
            std::chrono::duration_cast<std::chrono::seconds>(stall).count(),
            " s")};
}

Result<> send_copy(
    tls::Stream& stream,
    const CopyWork& produce,
    const std::function<bool()>& is_ready,
    std::uint64_t limit_rate,
    const Stopped& stopped)
{
    for (int tries = copy_tries;; --tries) {
        bool work_failed = false;
        auto sent = send_copy_once(stream, produce, limit_rate, stopped, work_failed);
        if (sent || !work_failed || tries == 1 || stopped() ||
            !wait_until_ready(stream, is_ready)) {
            return sent;
        }
    }
}

Result<ReceivedCopy> receive_copy(
    tls::Stream& stream,
    const CopyWork& consume,
    milliseconds stall,
    const Stopped& stopped,
    const OnProgress& on_progress)
{
    auto pipe = copies::make_pipe();
    RETURN_IF_ERROR(pipe);
    std::atomic<bool> broken = false;
    Working work(consume, std::move(pipe->out), [&] { return broken || stopped(); });
    auto taken = Taking(stream, std::move(pipe->in), stall, on_progress).run();
    broken = !taken || !taken->failure.empty();
    auto done = work.wait();
    // When nobody takes what comes, why that is says more than the pipe does.
    const bool by_work =
        !done && (taken ? taken->failure.empty() : taken.error().code == Errc::internal);
    return by_work ? Result<ReceivedCopy>(std::move(done).error()) : taken;
}

} // namespace mmm::transfer
