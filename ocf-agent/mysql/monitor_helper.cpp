// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/monitor_helper.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/fd.h"
#include "lib/base/file_passing.h"
#include "lib/base/local_socket.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/db/connection.h"
#include "lib/model/stored/stored_state.h"
#include "ocf-agent/mysql/actions.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/mond_process.h"
#include "ocf-agent/runtime/environment.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <cstring>
#include <string_view>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr std::string_view action_name = "monitor";
constexpr std::string_view said_ready = "ready";

/// A helper that is busy with another monitor, or that somebody has stopped, is not waited for.
constexpr milliseconds patience_with_helper{500};
/// An agent asks as soon as it may.
constexpr milliseconds patience_with_agent{200};
constexpr std::chrono::hours until_somebody_comes{1};

std::string socket_path(const std::string& resource)
{
    return model::lock_or_socket(resource, ".monitor");
}

/// As execve(2) has it: each variable ends with a zero byte.
std::string own_variables()
{
    std::string text = cat(ocf::caller_variable, "=", ::getppid(), std::string_view("\0", 1));
    for (char** variable = environ; *variable != nullptr; ++variable) {
        text += *variable;
        text += '\0';
    }
    return text;
}

/// `text` outlives the process's use of it.
void take_over_variables(std::string& text)
{
    ::clearenv();
    for (std::size_t begin = 0; begin < text.size(); begin += std::strlen(&text[begin]) + 1) {
        ::putenv(&text[begin]);
    }
}

/// Gives the pipe of an agent back: Pacemaker waits until nobody has it open.
void use_standard_error(int file)
{
    ::dup2(file, STDERR_FILENO);
}

/// The default action of SIGIO ends this process when the agent ends, so that nothing goes on that
/// the cluster takes for over.
bool end_with(int client)
{
    return ::fcntl(client, F_SETOWN, ::getpid()) == 0 && ::fcntl(client, F_SETFL, O_ASYNC) == 0 &&
           !has_left(client);
}

void answer(int client, int exit_code)
{
    ::fcntl(client, F_SETFL, 0); // the agent ends when it has the answer
    send_message(client, std::to_string(exit_code));
}

void carry_out(Message& request, int client, int nowhere)
{
    use_standard_error(request.file.get());
    request.file.reset();
    take_over_variables(request.text);
    ocf::before_the_end([client](int exit_code) { answer(client, exit_code); });
    std::string name(agent().name);
    std::string action(action_name);
    std::array<char*, 3> arguments{name.data(), action.data(), nullptr};
    const int exit_code = ocf::run_agent(agent(), 2, arguments.data());
    ::clearenv();
    use_standard_error(nowhere);
    answer(client, exit_code);
}

/// What a monitor has left in the background is nobody else's child.
void reap_children()
{
    while (::waitpid(-1, nullptr, WNOHANG) > 0) {
    }
}

void serve(const Fd& client, int nowhere)
{
    if (!send_message(client.get(), said_ready)) {
        return;
    }
    auto request = receive_message(client.get(), Deadline::after(patience_with_agent));
    if (request.file.valid() && end_with(client.get())) {
        carry_out(request, client.get(), nowhere);
    }
    reap_children();
}

} // namespace

std::optional<int> ask_monitor_helper(int argc, char** argv)
{
    if (argc < 2 || argv[1] != action_name) {
        return std::nullopt;
    }
    const auto environment = ocf::read_environment(action_name, ocf::process_variables());
    // A child of mmm_mond could not restart it.
    if (environment.is_probe() || read_host_lease(environment.resource).is_neglected(uptime_ms())) {
        return std::nullopt;
    }
    const auto helper = runs_installed_mond(environment.resource)
                            ? connect_to(socket_path(environment.resource))
                            : Fd();
    // Not before it is ready: what nobody takes would keep our standard error open.
    if (!helper.valid() ||
        receive_whole(helper.get(), Deadline::after(patience_with_helper)) != said_ready ||
        !send_message(helper.get(), own_variables(), STDERR_FILENO)) {
        return std::nullopt;
    }
    const auto code = receive_whole(helper.get(), Deadline::after(environment.timeout));
    return parse_number<int>(code.value_or(""));
}

void help_monitors(const std::string& resource)
{
    // It lives as long as the daemon, and must not hold the daemon's connections.
    ::close_range(STDERR_FILENO + 1, ~0U, 0);
    log::open_again();
    db::load_client_library();
    const auto listener = listen_at(socket_path(resource));
    if (!listener) {
        log::warning(listener.error().message);
        return;
    }
    const Fd nowhere(::open("/dev/null", O_RDWR | O_CLOEXEC));
    for (;;) {
        const auto client = accept_client(listener->get(), Deadline::after(until_somebody_comes));
        if (client) {
            serve(*client, nowhere.get());
        } else if (client.error().code != Errc::timeout) {
            log::warning(client.error().message);
            return;
        }
    }
}

} // namespace mmm::mysql
