// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/rejoin_guard.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_nodes.h"
#include "lib/cluster/quorum.h"
#include "lib/model/writer/host_lease.h"
#include "lib/net/hold_rules.h"
#include "lib/net/icmp.h"
#include "lib/net/packet_filter.h"
#include "lib/net/tcp_knock.h"

#include <unistd.h>

#include <cerrno>
#include <string>
#include <utility>

namespace mmm::mond {

namespace {

using model::PeerState;
using model::RejoinStep;

constexpr std::chrono::seconds rejoin_interval{1};
constexpr std::chrono::milliseconds peer_probe_budget{500};
constexpr std::chrono::seconds address_query_budget{5};
/// The kernel ends the isolation after this time, so a killed guard cannot lock the host out.
constexpr std::chrono::seconds stay_away_lifetime{20};
/// Firewalls that drop pings usually pass pcsd's port between the nodes.
constexpr std::uint16_t pcsd_port = 2224;

PeerState probe_address(const net::IpAddress& address, unsigned port)
{
    const auto deadline = Deadline::after(peer_probe_budget);
    const net::Knock server(address, static_cast<std::uint16_t>(port));
    const bool answers_ping = net::answers_ping(address, deadline).value_or(false);
    if (server.outcome(deadline) == ECONNREFUSED) {
        return PeerState::without_server;
    }
    const int pcsd =
        answers_ping ? 0
                     : net::Knock(address, pcsd_port).outcome(Deadline::after(peer_probe_budget));
    return pcsd == 0 || pcsd == ECONNREFUSED ? PeerState::reachable : PeerState::unreachable;
}

class RejoinGuard {
public:
    RejoinGuard(unsigned port, const std::vector<std::uint32_t>& peers)
        : port_(port)
    {
        isolate(true);
        for (const auto node : peers) {
            auto links = cluster::read_link_addresses(node, Deadline::after(address_query_budget));
            if (links && !links->empty()) {
                peers_.push_back(*std::move(links));
            }
        }
    }

    void run(Deadline earliest)
    {
        for (auto last = RejoinStep::stay_away;;) {
            const auto next = Deadline::after(rejoin_interval);
            const auto step =
                earliest.passed() ? model::next_rejoin_step(probe_peers()) : RejoinStep::stay_away;
            if (step == RejoinStep::finish || !is_needed()) {
                break;
            }
            // A network that returns in the middle of a probe looks like a partial one, but only
            // once.
            isolate(step == RejoinStep::stay_away && last == RejoinStep::stay_away);
            last = step;
            report(earliest.passed() && is_isolated_);
            pause_for(next.remaining());
        }
        isolate(false);
        report(false);
    }

private:
    std::vector<PeerState> probe_peers()
    {
        std::vector<PeerState> states;
        unreachable_.clear();
        for (const auto& links : peers_) {
            auto state = PeerState::unreachable;
            for (const auto& address : links) {
                state = state == PeerState::unreachable ? probe_address(address, port_) : state;
            }
            if (state == PeerState::unreachable) {
                unreachable_.push_back(net::to_text(links.front()));
            }
            states.push_back(state);
        }
        return states;
    }

    /// False once Corosync has ended, or has rejoined a partition with quorum.
    [[nodiscard]] bool is_needed() const
    {
        if (is_isolated_) {
            return ::access(cluster::corosync_pid_file, F_OK) == 0;
        }
        const auto quorum = cluster::Quorum::connect();
        return quorum && !quorum->is_quorate().value_or(false);
    }

    void isolate(bool is_wanted)
    {
        if (std::exchange(is_isolated_, is_wanted) || is_wanted) {
            const auto lifetime = is_wanted ? stay_away_lifetime : std::chrono::seconds();
            log::failure(net::run_filter_commands(net::stay_away_rules(port_, lifetime)));
        }
    }

    void report(bool is_waiting)
    {
        if (std::exchange(was_waiting_, is_waiting) == is_waiting) {
            return;
        }
        if (is_waiting) {
            log::warning(
                cat("this host stays out of the cluster until it can reach ",
                    join(unreachable_, " and "),
                    " again; check the network"));
        } else {
            log::notice("this host may rejoin the cluster");
        }
    }

    unsigned port_;
    std::vector<std::vector<net::IpAddress>> peers_;
    std::vector<std::string> unreachable_;
    bool is_isolated_ = false;
    bool was_waiting_ = false;
};

} // namespace

void guard_rejoin(
    unsigned port, const std::vector<std::uint32_t>& peers, std::chrono::milliseconds at_least)
{
    if (peers.empty()) {
        return; // the process that has seen the lease end has started the guard
    }
    log::failure(run_in_background("mmm-rejoin", {}, [port, peers, at_least] {
        const auto earliest = Deadline::after(at_least);
        RejoinGuard(port, peers).run(earliest);
    }));
}

} // namespace mmm::mond
