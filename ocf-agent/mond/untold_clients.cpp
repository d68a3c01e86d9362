// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/untold_clients.h"

#include "lib/base/cat.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/model/writer/cut_off_writer.h"
#include "lib/net/client_gate.h"
#include "lib/net/held_addresses.h"
#include "lib/net/icmp.h"
#include "lib/net/tcp_connections.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/writer/default_durability.h"

#include <sys/wait.h>

#include <algorithm>
#include <atomic>
#include <optional>
#include <set>
#include <thread>
#include <utility>

namespace mmm::mond {

namespace {

constexpr std::chrono::milliseconds peers_answer_time{200};
/// The others fence this host as soon as they know that they have quorum.
constexpr std::chrono::milliseconds quorum_look_interval{10};
/// The host is fenced long before, or its lease has ended.
constexpr std::chrono::seconds longest_cut{60};

/// Returns how many connections it has ended.
Result<int> end_untold(const net::GateScope& scope, const std::vector<net::Client>& told)
{
    std::set<std::string> known;
    for (const auto& one : told) {
        known.insert(to_text(one.client));
    }
    auto kernel = net::TcpConnections::open();
    const auto present = kernel ? kernel->to_port(scope.port) : kernel.error();
    RETURN_IF_ERROR(present);
    int count = 0;
    for (const auto& one : *present) {
        if (scope.covers(one) && !known.contains(to_text(net::as_on_the_wire(one.remote)))) {
            RETURN_IF_ERROR(kernel->end(one));
            ++count;
        }
    }
    return count;
}

void reset_untold(const net::GateScope& scope, const std::vector<net::Client>& told)
{
    const auto ended = end_untold(scope, told);
    if (!ended) {
        log::warning(ended.error().message);
    } else if (*ended > 0) {
        log::warning(
            cat("this host has lost quorum: reset ",
                *ended,
                " new client connections, which would hang after a failover"));
    }
}

} // namespace

UntoldClients::UntoldClients(const mysql::Settings& settings, std::string node)
    : settings_(settings)
    , node_(std::move(node))
    , contact_(cat("mmm-told-", node_, "-", settings.resource))
{
    contact_.is_there(); // a group cannot be joined during a cut
}

bool UntoldClients::follow_up(
    const std::vector<net::Client>& clients, bool was_sent, const std::vector<std::string>& others)
{
    const auto role = mysql::read_agent_state(settings_.resource).role;
    const bool commits_wait = model::commits_need_replica(settings_.durability) &&
                              !role.commits_alone && !mysql::is_still_available(settings_.resource);
    const bool is_exposed = role.writer == node_ && model::minds_a_cut(others.size(), commits_wait);
    if (const auto contact = is_exposed ? contact_.look() : model::Contact::present;
        contact != model::Contact::present) {
        if (model::judge_new_clients(contact, has_answer_of(others)) != model::NewClients::serve) {
            outlast_cut(others);
        }
        return false;
    }
    if (was_sent) {
        told_ = clients;
    }
    return was_sent;
}

/// A ping is answered whatever the load, and a login where pings are filtered.
bool UntoldClients::has_answer_of(const std::vector<std::string>& others) const
{
    std::atomic<bool> has_answer = false;
    auto hosts = others;
    for_each_in_parallel(hosts, [&](const std::string& host) {
        const auto address =
            net::parse_ip_address(mysql::host_address(settings_, host).value_or(""));
        if (address &&
            net::answers_ping(*address, Deadline::after(peers_answer_time)).value_or(false)) {
            has_answer = true;
        }
    });
    return has_answer ||
           std::ranges::any_of(
               mysql::observe_hosts(settings_, others, Deadline::after(peers_answer_time)),
               [](const model::HostFacts& host) { return host.facts || host.denied; });
}

void UntoldClients::outlast_cut(const std::vector<std::string>& others)
{
    while (::waitpid(-1, nullptr, WNOHANG) > 0) { // the process of an earlier gate
    }
    net::GateScope scope{.port = static_cast<std::uint16_t>(settings_.port)};
    for (const auto& held : net::held_addresses()) {
        scope.staying.push_back(held.address);
    }
    const auto until = Deadline::after(longest_cut);
    auto gate = std::optional(net::ClientGate::install(scope, {}, until));
    if (*gate) {
        log::notice("new client connections wait until another host answers, or takes over");
    }
    // Apart, because a silent host takes longer than the loss of quorum may go unnoticed.
    std::atomic<bool> has_answer = false;
    const std::jthread asker([&](const std::stop_token& stop) {
        wait_for(until, peers_answer_time, [&] {
            return stop.stop_requested() || (has_answer = has_answer_of(others));
        });
    });
    auto last = model::NewClients::keep_waiting;
    wait_for(until, quorum_look_interval, [&] {
        const auto next = model::judge_new_clients(contact_.look(), has_answer);
        if (std::exchange(last, next) != next && next == model::NewClients::reset) {
            reset_untold(scope, told_);
        }
        return next == model::NewClients::serve;
    });
    gate.reset(); // the clients need not wait for the thread
}

} // namespace mmm::mond
