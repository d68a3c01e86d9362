// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/client_gate.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/haste.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/net/connection_ages.h"
#include "lib/net/keeper_messages.h"
#include "lib/net/netlink.h"
#include "lib/net/packet_filter.h"
#include "lib/net/parting.h"
#include "lib/net/tcp_connections.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace mmm::net {

namespace {

constexpr std::chrono::milliseconds gate_look_interval{3};
constexpr std::chrono::seconds keepers_answer_time{2};
/// Clients wait no longer than this for an address that does not leave after the demotion.
constexpr std::chrono::seconds longest_move{10};
/// The generated haproxy.cfg needs 0.3 s, and TCP repeats a connection attempt after a second.
constexpr std::chrono::milliseconds until_balancers_know{700};

/// All other messages to the keeper are commands of nftables.
constexpr std::string_view keep_message = "keep";

/// The background process of a gate.
class GateKeeper {
public:
    GateKeeper(GateScope scope, std::string table, Netlink netlink)
        : scope_(std::move(scope))
        , table_(std::move(table))
        , netlink_(std::move(netlink))
    {
    }

    void run(int socket, Deadline deadline, const std::function<bool()>& serves_again)
    {
        listen_at(scope_.leaving);
        listen_at(scope_.staying);
        auto message = receive_keeper_message(socket, deadline);
        for (; !message.empty() && message != keep_message;
             message = receive_keeper_message(socket, deadline)) {
            const auto done = run_filter_commands(message);
            send_keeper_message(socket, done ? done_message : done.error().message);
        }
        ::close(socket);
        if (message == keep_message) {
            wait_for_move(serves_again);
        }
        if (run_filter_commands(cat("delete table inet ", table_))) {
            call_back(scope_.staying);
            call_back(scope_.leaving);
            parting_.forward();
        }
    }

private:
    std::vector<InterfaceAddress> present_of(const std::vector<IpAddress>& addresses)
    {
        auto present = netlink_.addresses().value_or({});
        std::erase_if(present, [&](const InterfaceAddress& one) {
            return !std::ranges::contains(addresses, one.address);
        });
        return present;
    }

    void listen_at(const std::vector<IpAddress>& addresses)
    {
        for (const auto& one : present_of(addresses)) {
            const auto link = netlink_.link_by_index(one.link_index).value_or(std::nullopt);
            if (link && !why_down(*link)) {
                parting_.prepare({one.address, *link}, Segments::connection_attempts);
            }
        }
    }

    void call_back(const std::vector<IpAddress>& addresses)
    {
        for (const auto& one : present_of(addresses)) {
            parting_.call_back(one.address);
        }
    }

    void wait_for_move(const std::function<bool()>& serves_again)
    {
        const auto balancers_know = Deadline::after(until_balancers_know);
        log::failure(run_filter_commands(scope_rules(table_, scope_, scope_.staying)));
        call_back(scope_.staying);
        wait_for(Deadline::after(longest_move), 2 * gate_look_interval, [&] {
            if (!scope_.leaving.empty() && present_of(scope_.leaving).empty()) {
                scope_.leaving.clear();
                std::exchange(parting_, {}).begin();
            }
            if (!scope_.hosts.empty() && balancers_know.passed()) {
                scope_.hosts.clear();
                log::failure(run_filter_commands(scope_rules(table_, scope_, scope_.staying)));
            }
            return (scope_.leaving.empty() && scope_.hosts.empty()) ||
                   (serves_again && serves_again());
        });
    }

    GateScope scope_;
    std::string table_;
    Netlink netlink_;
    Parting parting_;
};

} // namespace

ClientGate::ClientGate(GateScope scope, std::string table, Fd keeper)
    : scope_(std::move(scope))
    , table_(std::move(table))
    , keeper_(std::move(keeper))
{
}

Result<ClientGate> ClientGate::install(
    const GateScope& scope,
    const Passage& passage,
    Deadline deadline,
    const std::function<bool()>& serves_again)
{
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) {
        return system_error("make a pair of sockets");
    }
    static int count = 0;
    const auto table = cat("mmm_drain_", ::getpid(), "_", ++count);
    ClientGate gate(scope, table, Fd(ends[0]));
    Fd keepers_end(ends[1]);
    const auto begun = run_in_background("mmm-drain", {ends[1]}, [=] {
        make_haste();
        if (auto netlink = Netlink::open()) {
            GateKeeper(scope, table, *std::move(netlink)).run(ends[1], deadline, serves_again);
        }
    });
    RETURN_IF_ERROR(begun);
    keepers_end.reset();
    RETURN_IF_ERROR(gate.run(gate_table(table, scope) + passage_rules(table, scope, passage)));
    return gate;
}

Result<> ClientGate::run(const std::string& commands)
{
    send_keeper_message(keeper_.get(), commands);
    const auto answer =
        keeper_.valid()
            ? receive_keeper_message(keeper_.get(), Deadline::after(keepers_answer_time))
            : std::string();
    if (answer == done_message) {
        return {};
    }
    keeper_.reset();
    return Error{
        Errc::tool_failed,
        cat("could not keep the clients waiting, so their requests may fail: ",
            answer.empty() ? "the process mmm-drain does not answer" : answer)};
}

Result<> ClientGate::allow(const Passage& passage)
{
    return run(passage_rules(table_, scope_, passage));
}

Result<std::vector<TcpConnection>> ClientGate::connections() const
{
    auto kernel = TcpConnections::open();
    auto present = kernel ? kernel->clients_of(scope_.port) : kernel.error();
    if (present) {
        std::erase_if(*present, [this](const TcpConnection& one) { return !scope_.covers(one); });
    }
    return present;
}

void ClientGate::let_requests_end(
    std::chrono::milliseconds patience, const std::function<ClientPorts()>& long_reads) const
{
    const auto ages = ConnectionAges::read();
    const auto began_ms = uptime_ms();
    std::ptrdiff_t running = 0;
    wait_for(Deadline::after(patience), 3 * gate_look_interval, [&] {
        auto requests = connections().value_or({});
        std::erase_if(requests, [&](const TcpConnection& one) {
            return !is_running_request(one, ages.age_of(one, began_ms), patience);
        });
        const auto spared = requests.empty() || !long_reads ? ClientPorts() : long_reads();
        running = std::ranges::count_if(
            requests, [&](const TcpConnection& one) { return !spared.contains(one.remote.port); });
        return running == 0;
    });
    if (running > 0) {
        log::notice(
            cat(running,
                " new connections are still in use after ",
                patience.count(),
                " ms; if they are single requests, raise drain_timeout"));
    }
}

Result<> ClientGate::drain(std::chrono::milliseconds patience)
{
    const auto until = Deadline::after(patience);
    let_requests_end(patience * 9 / 10);
    RETURN_IF_ERROR(allow({.statements = false}));
    wait_for(until, gate_look_interval, [this] {
        return std::ranges::none_of(connections().value_or({}), [](const TcpConnection& one) {
            // The kernel's clock is too coarse to tell a statement from the answer just before it.
            return one.awaits_answer || one.quiet < std::chrono::milliseconds(10);
        });
    });
    return {};
}

void ClientGate::keep_until_moved()
{
    send_keeper_message(keeper_.get(), keep_message);
    keeper_.reset();
}

} // namespace mmm::net
