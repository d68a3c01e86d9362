// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/pace.h"
#include "ocf-agent/transfer/frames.h"
#include "ocf-agent/transfer/pump.h"
#include "tests/unit/tls/two_ends.h"

#include <gtest/gtest.h>

#include <unistd.h>

#include <array>
#include <atomic>
#include <csignal>
#include <future>
#include <string>

namespace mmm::transfer {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds patient{60000};

bool never()
{
    return false;
}

bool at_once()
{
    return true;
}

/// Writes the text, and then succeeds or not.
CopyWork writes(std::string text, Result<> end = {})
{
    return [text = std::move(text), end = std::move(end)](int file, const Stopped&) -> Result<> {
        for (std::string_view left = text; !left.empty();) {
            const auto written = ::write(file, left.data(), left.size());
            if (written < 0) {
                return Error{Errc::tool_failed, "nobody reads"};
            }
            left.remove_prefix(static_cast<std::size_t>(written));
        }
        return end;
    };
}

/// Reads to the end, into the text.
CopyWork reads(std::string& text)
{
    return [&text](int file, const Stopped&) -> Result<> {
        std::array<char, 4096> buffer{};
        for (;;) {
            const auto got = ::read(file, buffer.data(), buffer.size());
            if (got <= 0) {
                return {};
            }
            text.append(buffer.data(), static_cast<std::size_t>(got));
        }
    };
}

class ACopy : public testing::Test {
protected:
    void SetUp() override
    {
        std::signal(SIGPIPE, SIG_IGN);
        const auto one = tls::Identity::make();
        const auto other = tls::Identity::make();
        ASSERT_TRUE(one && other);
        auto ends = tls::connect_ends(*one, *other, other->fingerprint());
        ASSERT_TRUE(ends.server && ends.client);
        from = std::make_unique<tls::Stream>(std::move(*ends.client));
        to = std::make_unique<tls::Stream>(std::move(*ends.server));
    }

    struct Ends {
        Result<> sent;
        Result<ReceivedCopy> received;
    };

    Ends transfer(const CopyWork& produce, const CopyWork& consume, std::uint64_t limit = 0)
    {
        auto sending = std::async(std::launch::async, [&] {
            auto sent = send_copy(*from, produce, at_once, limit, never);
            from.reset(); // as at the end of the host's part
            return sent;
        });
        auto received =
            receive_copy(*to, consume, patient, never, [](std::uint64_t, const std::string&) {});
        to.reset();
        return {sending.get(), std::move(received)};
    }

    std::unique_ptr<tls::Stream> from;
    std::unique_ptr<tls::Stream> to;
};

TEST_F(ACopy, ArrivesWhole)
{
    const std::string data(3000001, 'd');
    std::string got;
    const auto ends = transfer(writes(data), reads(got));
    EXPECT_TRUE(ends.sent) << ends.sent.error().message;
    ASSERT_TRUE(ends.received) << ends.received.error().message;
    EXPECT_EQ(ends.received->bytes, data.size());
    EXPECT_EQ(got, data);
}

TEST_F(ACopy, ThatFailedIsNotTakenForAWholeOne)
{
    std::string got;
    const auto ends = transfer(
        writes("half", Error{Errc::tool_failed, "mariadb-backup: no privilege"}), reads(got));
    ASSERT_TRUE(ends.received);
    EXPECT_EQ(ends.received->failure, "mariadb-backup: no privilege");
    EXPECT_FALSE(ends.sent);
}

TEST_F(ACopy, BeginsAgainWhenItHasFailed)
{
    std::atomic<int> tries = 0;
    auto sending = std::async(std::launch::async, [&] {
        return send_copy(
            *from,
            [&](int file, const Stopped& stopped) {
                return ++tries == 1
                           ? writes("half", Error{Errc::tool_failed, "gone away"})(file, stopped)
                           : writes("whole")(file, stopped);
            },
            at_once,
            0,
            never);
    });
    const auto receive = [&](std::string& got) {
        return receive_copy(
            *to, reads(got), patient, never, [](std::uint64_t, const std::string&) {});
    };
    std::string first;
    std::string second;
    EXPECT_EQ(receive(first)->failure, "gone away");
    const auto received = receive(second);
    ASSERT_TRUE(received) << received.error().message;
    EXPECT_EQ(received->failure, "");
    EXPECT_EQ(second, "whole");
    EXPECT_TRUE(sending.get());
}

TEST_F(ACopy, EndsWhenNobodyTakesIt)
{
    const auto full = [](int, const Stopped&) -> Result<> {
        return Error{Errc::tool_failed, "no space left"};
    };
    const auto ends = transfer(writes(std::string(50000000, 'd')), full);
    ASSERT_FALSE(ends.received);
    EXPECT_EQ(ends.received.error().message, "no space left");
    EXPECT_FALSE(ends.sent);
}

TEST_F(ACopy, IsNoFasterThanAllowed)
{
    std::string got;
    const auto began = std::chrono::steady_clock::now();
    const auto ends = transfer(writes(std::string(1000000, 'd')), reads(got), 2000000);
    EXPECT_TRUE(ends.received);
    EXPECT_GE(std::chrono::steady_clock::now() - began, milliseconds(400));
}

TEST(AHighRate, HoldsThoughEachPieceTakesLessThanAMillisecond)
{
    const auto began = std::chrono::steady_clock::now();
    copies::Throttle throttle(500000000);
    for (int piece = 0; piece < 1000; ++piece) {
        throttle.count(100000);
    }
    EXPECT_GE(std::chrono::steady_clock::now() - began, milliseconds(200));
}

TEST_F(ACopy, ThatStandsStillIsEnded)
{
    std::promise<void> over;
    auto sending = std::async(std::launch::async, [&] {
        return send_copy(
            *from,
            [&](int, const Stopped&) -> Result<> {
                over.get_future().wait();
                return {};
            },
            at_once,
            0,
            never);
    });
    std::string got;
    const auto received = receive_copy(
        *to, reads(got), milliseconds(1), never, [](std::uint64_t, const std::string&) {});
    over.set_value();
    ASSERT_FALSE(received);
    EXPECT_EQ(received.error().code, Errc::timeout);
    to.reset();
    static_cast<void>(sending.get());
}

} // namespace
} // namespace mmm::transfer
