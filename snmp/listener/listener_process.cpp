// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/listener/listener_process.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/fd.h"

#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <bit>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <span>

namespace mmm::monitoring {

namespace {

using SizeBytes = std::array<char, sizeof(std::size_t)>;

/// Repeats send() or recv() until all bytes are through. False if the other process has gone.
template<typename Bytes, typename Call>
bool pass_all(Call call, const Fd& channel, Bytes& bytes)
{
    for (auto rest = std::span(bytes.data(), bytes.size()); !rest.empty();) {
        const auto count = call(channel.get(), rest.data(), rest.size(), MSG_NOSIGNAL);
        if (count > 0) {
            rest = rest.subspan(static_cast<std::size_t>(count));
        } else if (count == 0 || errno != EINTR) {
            return false;
        }
    }
    return true;
}

/// The reader's own deadlines limit this wait.
std::string ask_reader(const Fd& channel, Document document)
{
    const std::array question{static_cast<char>(document)};
    SizeBytes size{};
    if (pass_all(::send, channel, question) && pass_all(::recv, channel, size)) {
        std::string text(std::bit_cast<std::size_t>(size), ' ');
        if (pass_all(::recv, channel, text)) {
            return text;
        }
    }
    ::_exit(EXIT_FAILURE);
}

void answer_listener(const Fd& channel, const Documents& read)
{
    for (std::array<char, 1> question{}; pass_all(::recv, channel, question);) {
        const auto text = read(static_cast<Document>(question.front()));
        const auto size = std::bit_cast<SizeBytes>(text.size());
        if (!pass_all(::send, channel, size) || !pass_all(::send, channel, text)) {
            return;
        }
    }
}

void end_only_with(pid_t reader)
{
    // systemd and terminals signal both processes, and the reader would take the listener's end for
    // a crash.
    for (const int number : {SIGTERM, SIGINT, SIGPIPE}) {
        ::signal(number, SIG_IGN);
    }
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != reader) {
        ::_exit(EXIT_FAILURE);
    }
}

} // namespace

Result<int>
run_listener(const std::function<int(const Documents& ask)>& listen, const Documents& read)
{
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
        return system_error("create a socket for the listening process");
    }
    Fd of_reader(ends[0]);
    Fd of_listener(ends[1]);
    const pid_t reader = ::getpid();
    const pid_t listener = ::fork();
    if (listener < 0) {
        return system_error("start the listening process");
    }
    if (listener == 0) {
        of_reader.reset();
        end_only_with(reader);
        ::_exit(listen([&](Document document) { return ask_reader(of_listener, document); }));
    }
    of_listener.reset();
    answer_listener(of_reader, read);
    ::kill(listener, SIGKILL); // this does not change the status of one that is exiting
    int status = 0;
    while (::waitpid(listener, &status, 0) < 0 && errno == EINTR) {
    }
    if (WIFSIGNALED(status)) {
        return Error{
            Errc::internal, cat("the listening process was ended by signal ", WTERMSIG(status))};
    }
    return WEXITSTATUS(status);
}

} // namespace mmm::monitoring
