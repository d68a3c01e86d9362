// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/port_trial.h"

#include "lib/base/fd.h"
#include "lib/base/in_parallel.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/net/socket_address.h"
#include "lib/net/tcp_knock.h"
#include "lib/tools/setup/needed_ports.h"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <future>
#include <map>
#include <set>

namespace mmm::config_tool {

namespace {

using namespace std::chrono_literals;

/// The machines begin at slightly different times.
constexpr auto longest_trial = 8s;
constexpr auto shortest_sending = 2s;
constexpr auto between_tries = 200ms;

net::SocketAddress address_of(const NeededPort& needed)
{
    return net::socket_address(
        net::parse_ip_address(needed.address).value_or(net::IpAddress()), needed.port);
}

Fd socket_for(const NeededPort& needed)
{
    return Fd(
        ::socket(
            address_of(needed).storage.ss_family,
            (needed.is_udp ? SOCK_DGRAM : SOCK_STREAM) | SOCK_CLOEXEC,
            0));
}

/// Invalid if a service has the port already.
Fd open_port(const NeededPort& needed)
{
    auto socket = socket_for(needed);
    const auto address = address_of(needed);
    const int reuses = needed.is_udp ? 0 : 1; // with UDP it would take a running Corosync's packets
    ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &reuses, sizeof reuses);
    const bool is_open = ::bind(socket.get(), address.generic(), address.size) == 0 &&
                         (needed.is_udp || ::listen(socket.get(), SOMAXCONN) == 0);
    return is_open ? std::move(socket) : Fd();
}

/// Waits for all callers of one port. Only the receiver can tell whether a datagram has arrived, so
/// it returns the UDP routes that stayed silent.
std::vector<std::string>
await_callers(const Fd& socket, const std::vector<NeededPort>& routes, Deadline deadline)
{
    std::set<std::string> silent;
    for (const auto& route : routes) {
        silent.insert(route.key());
    }
    pollfd wait{.fd = socket.get(), .events = POLLIN, .revents = 0};
    const bool is_udp = routes.front().is_udp;
    while (!silent.empty() &&
           ::poll(&wait, 1, static_cast<int>(deadline.remaining().count())) > 0 &&
           !deadline.passed()) {
        if (is_udp) {
            std::array<char, 1024> key{};
            const auto size = ::recv(socket.get(), key.data(), key.size(), 0);
            silent.erase(
                std::string(key.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))));
        } else if (Fd(::accept4(socket.get(), nullptr, nullptr, SOCK_CLOEXEC)).valid()) {
            // A connection does not say who it is. The application may try the server's port, too.
            silent.erase(silent.begin());
        }
    }
    return is_udp ? std::vector<std::string>(silent.begin(), silent.end())
                  : std::vector<std::string>();
}

bool reaches(const NeededPort& route, Deadline deadline)
{
    const auto address = net::parse_ip_address(route.address).value_or(net::IpAddress());
    return wait_for(deadline, between_tries, [&] {
        return net::Knock(address, route.port).outcome(deadline.within(2s)) == 0;
    });
}

void send_datagram(const NeededPort& route)
{
    const auto key = route.key();
    const auto address = address_of(route);
    ::sendto(socket_for(route).get(), key.data(), key.size(), 0, address.generic(), address.size);
}

} // namespace

std::string try_ports_here(const model::MmmConfig& config, const std::string& self)
{
    const auto routes = needed_ports(config);
    std::map<std::uint16_t, std::vector<NeededPort>> incoming;
    for (const auto& route : routes) {
        if (route.to == self) {
            incoming[route.port].push_back(route);
        }
    }
    const auto deadline = Deadline::after(longest_trial);
    const auto earliest_end = Deadline::after(shortest_sending);
    // The ports stay open to the end, whoever has used up the count of their callers.
    std::map<std::uint16_t, Fd> sockets;
    std::vector<std::future<std::vector<std::string>>> tasks;
    for (const auto& [port, callers] : incoming) {
        if (const auto& socket = sockets[port] = open_port(callers.front()); socket.valid()) {
            tasks.push_back(
                std::async(
                    std::launch::async, await_callers, std::cref(socket), callers, deadline));
        }
    }
    for (const auto& route : routes) {
        if (route.from == self && !route.is_udp) {
            tasks.push_back(std::async(std::launch::async, [&route, deadline] {
                return reaches(route, deadline) ? std::vector<std::string>()
                                                : std::vector{route.key()};
            }));
        }
    }
    const auto has_ended = [](const auto& task) {
        return task.wait_for(0s) == std::future_status::ready;
    };
    wait_for(deadline, between_tries, [&] {
        for (const auto& route : routes) {
            if (route.from == self && route.is_udp) {
                send_datagram(route);
            }
        }
        return earliest_end.passed() && std::ranges::all_of(tasks, has_ended);
    });
    std::vector<std::string> closed;
    for (auto& task : tasks) {
        closed.append_range(task.get());
    }
    return answer_text("closed", "value", closed);
}

std::vector<std::string>
find_closed_ports(const Wanted& wanted, const Reports& reports, HostShell& shell)
{
    std::vector<std::pair<std::string, SurveyAnswers>> trials;
    for (const auto& [name, report] : reports) {
        if (report) {
            trials.push_back({name, {}});
        }
    }
    for_each_in_parallel(trials, [&](auto& trial) {
        const auto answer =
            run_with_description(wanted, trial.first, "mmm_config plan --try-ports", shell);
        trial.second = answers_in(answer ? answer->text : "");
    });
    std::set<std::string> took_part;
    std::set<std::string> failed;
    for (const auto& [name, answers] : trials) {
        if (answers.contains("closed")) {
            took_part.insert(name);
            failed.insert_range(values_of(answers, "closed"));
        }
    }
    auto routes = needed_ports(wanted.config);
    std::erase_if(routes, [&](const NeededPort& route) {
        return !failed.contains(route.key()) || !took_part.contains(route.from) ||
               !took_part.contains(route.to) ||
               (route.is_for_joining && says(reports.at(route.from), "node") &&
                says(reports.at(route.to), "node"));
    });
    return describe_closed_ports(routes);
}

} // namespace mmm::config_tool
