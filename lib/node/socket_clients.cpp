// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/socket_clients.h"

#include "lib/base/cat.h"
#include "lib/base/process_handle.h"
#include "lib/base/text.h"

#include <sys/socket.h>
#include <sys/un.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

namespace mmm::mysql {

namespace {

/// An accepted connection has the path of the socket that listens. The server's own, as to syslog,
/// have none.
bool is_accepted_connection(const Fd& file)
{
    sockaddr_un address{};
    socklen_t size = sizeof address - 1;
    int listens = 1;
    socklen_t flag_size = sizeof listens;
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): the interface of sockets
    return ::getsockname(file.get(), reinterpret_cast<sockaddr*>(&address), &size) == 0 &&
           address.sun_family == AF_UNIX &&
           ::getsockopt(file.get(), SOL_SOCKET, SO_ACCEPTCONN, &listens, &flag_size) == 0 &&
           listens == 0 && size > sizeof address.sun_family;
}

/// The guard and the monitor must go on asking the server.
bool is_of_own_program(const Fd& connection)
{
    ucred peer{};
    socklen_t size = sizeof peer;
    if (::getsockopt(connection.get(), SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0) {
        return false;
    }
    std::error_code failed;
    const auto program = std::filesystem::read_symlink(cat("/proc/", peer.pid, "/exe"), failed);
    return peer.uid == 0 && (program.filename().string().starts_with("mmm_") ||
                             program.parent_path().filename() == "mmm");
}

} // namespace

Result<int> disconnect_socket_clients(pid_t server)
{
    const auto process = process_handle(server);
    int count = 0;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(cat("/proc/", server, "/fd"), failed);
         !failed && entry != std::filesystem::directory_iterator();
         entry.increment(failed)) {
        std::error_code has_ended;
        if (!std::filesystem::read_symlink(*entry, has_ended).string().starts_with("socket:")) {
            continue;
        }
        const auto number = parse_number<int>(entry->path().filename().string()).value_or(-1);
        const Fd file(static_cast<int>(::syscall(SYS_pidfd_getfd, process.get(), number, 0)));
        if (!file.valid() && errno != EBADF) {
            failed.assign(errno, std::generic_category());
            break;
        }
        if (file.valid() && is_accepted_connection(file) && !is_of_own_program(file)) {
            count += ::shutdown(file.get(), SHUT_RDWR) == 0 ? 1 : 0;
        }
    }
    if (failed) {
        return Error{
            Errc::no_permission,
            cat("could not get at the connections of the server (pid ",
                server,
                "): ",
                failed.message())};
    }
    return count;
}

} // namespace mmm::mysql
