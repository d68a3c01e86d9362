// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/fd.h"
#include "snmp/agentx/mib_document.h"
#include "snmp/listener/listener_process.h"
#include "snmp/listener/seal.h"

#include <gtest/gtest.h>

#include <fcntl.h>
#include <seccomp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

namespace mmm::monitoring {
namespace {

/// errno of a system call in a sealed listener; negative if the call works.
int error_when_sealed(const std::function<int()>& call)
{
    constexpr int offset = 100; // a listener that fails exits with 1, which is also EPERM
    const auto listen = [&](const Documents&) {
        return seal_process() && call() < 0 ? offset + errno : 0;
    };
    return run_listener(listen, {}).value_or(0) - offset;
}

TEST(ASealedListener, ReachesNoFileSocketOrProcess)
{
    const Fd unconnected(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const sockaddr nowhere{};
    const auto reader = ::getpid();
    EXPECT_EQ(error_when_sealed([] { return ::open("/dev/null", O_RDONLY | O_CLOEXEC); }), EPERM);
    EXPECT_EQ(error_when_sealed([] { return ::socket(AF_UNIX, SOCK_STREAM, 0); }), EPERM);
    EXPECT_EQ(
        error_when_sealed([&] { return ::connect(unconnected.get(), &nowhere, sizeof nowhere); }),
        EPERM);
    EXPECT_EQ(error_when_sealed([&] { return ::kill(reader, 0); }), EPERM);
    EXPECT_EQ(error_when_sealed([] { return ::fork(); }), EPERM);
    EXPECT_EQ(error_when_sealed([] { return ::execl("/bin/true", "true", nullptr); }), EPERM);
}

TEST(ASealedListener, NeedsNoCallThatItsUnitForbids)
{
    const auto listen = [](const Documents&) {
        auto* unit = ::seccomp_init(SCMP_ACT_ALLOW);
        const bool is_confined =
            ::seccomp_rule_add_array(unit, SCMP_ACT_KILL, SCMP_SYS(seccomp), 0, nullptr) == 0 &&
            ::seccomp_load(unit) == 0;
        ::seccomp_release(unit);
        return is_confined && seal_process() ? 7 : 0;
    };
    EXPECT_EQ(run_listener(listen, {}).value_or(0), 7);
}

TEST(ASealedListener, GetsDocumentsOfAnySize)
{
    const std::string large(3U << 20U, 'x');
    const auto listen = [&](const Documents& ask) {
        return seal_process() && ask(Document::mib).empty() && ask(Document::status) == large ? 7
                                                                                              : 1;
    };
    const auto read = [&](Document document) { return document == Document::status ? large : ""; };
    EXPECT_EQ(run_listener(listen, read).value_or(-1), 7);
}

TEST(AListener, ThatIsKilledFailsItsReader)
{
    EXPECT_FALSE(run_listener([](const Documents&) { return ::raise(SIGKILL); }, {}));
}

TEST(AMibDocument, KeepsEveryTypeAndOctet)
{
    const model::MibValues values{
        {{1, 1}, -3},
        {{1, 2}, model::Gauge{4}},
        {{1, 3}, model::Counter{5}},
        {{1, 4}, model::LongCounter{1ULL << 63U}},
        {{1, 5}, std::string("\0\n %41\xff", 7)},
        {{1, 4294967295}, std::string()}};
    EXPECT_EQ(decode_mib(encode_mib(values)), values);
}

} // namespace
} // namespace mmm::monitoring
