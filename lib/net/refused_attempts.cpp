// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/refused_attempts.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"
#include "lib/base/haste.h"
#include "lib/net/keeper_messages.h"
#include "lib/net/packet_filter.h"

#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <chrono>

namespace mmm::net {

namespace {

constexpr std::chrono::seconds longest_refusal{5};
constexpr std::chrono::seconds refusers_answer_time{1};

/// With a reset, so that the server does not wait for an answer. The agents run as root, and must
/// not take the remote server for dead.
std::string refusal_table(const std::string& name, const TcpEndpoint& remote)
{
    const auto table = cat(" inet ", name, " ");
    const auto* protocol = remote.address.family == Family::ipv4 ? "ip" : "ip6";
    return cat("add table", table, "{ flags owner; }\n") +
           cat("add chain", table, "leaving { type filter hook output priority 0; }\n") +
           cat("add rule", table, "leaving ", protocol, " daddr ", to_text(remote.address)) +
           cat(" tcp dport ", remote.port, " tcp flags & (syn | ack) == syn") +
           " meta skuid != 0 reject with tcp reset\n";
}

/// The background process. Any message ends the refusal, and so does the end of the caller.
void keep_refusing(int socket, const TcpEndpoint& remote)
{
    make_haste();
    const auto table = cat("mmm_refuse_", ::getpid());
    const auto begun = run_filter_commands(refusal_table(table, remote));
    send_keeper_message(socket, begun ? done_message : begun.error().message);
    if (begun) {
        receive_keeper_message(socket, Deadline::after(longest_refusal));
        // The table also goes with this process, but only after the caller has seen its end.
        static_cast<void>(run_filter_commands(cat("delete table inet ", table)));
        send_keeper_message(socket, done_message);
    }
}

} // namespace

Result<> with_refused_attempts(const TcpEndpoint& remote, const std::function<void()>& work)
{
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) {
        return system_error("make a pair of sockets");
    }
    const Fd keeper(ends[0]);
    Fd keepers_end(ends[1]);
    RETURN_IF_ERROR(
        run_in_background("mmm-refuse", {ends[1]}, [=] { keep_refusing(ends[1], remote); }));
    keepers_end.reset();
    const auto answer = receive_keeper_message(keeper.get(), Deadline::after(refusers_answer_time));
    if (answer != done_message) {
        return Error{
            Errc::tool_failed, answer.empty() ? "the process mmm-refuse does not answer" : answer};
    }
    work();
    // The caller may want to connect again at once.
    send_keeper_message(keeper.get(), done_message);
    receive_keeper_message(keeper.get(), Deadline::after(refusers_answer_time));
    return {};
}

} // namespace mmm::net
