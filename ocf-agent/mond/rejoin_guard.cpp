// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A fenced host that reaches only a voter rejoins, and can then stop all writes until the network
// is repaired.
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
#include "ocf-agent/mysql/memory/lease_notes.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string>
#include <utility>

namespace mmm::mond {

namespace {

using model::PeerState;
using model::RejoinStep;

/// Linux sends one ICMP error a second to each address.
constexpr std::chrono::milliseconds rejoin_interval{1500};
/// A server counts each probe that it accepts towards max_connect_errors.
constexpr std::chrono::seconds pause_after_accepted_probe{10};
constexpr std::chrono::milliseconds peer_probe_budget{500};
constexpr std::chrono::seconds address_query_budget{5};
/// The kernel ends the isolation after this time, so a killed guard cannot lock the host out.
constexpr std::chrono::seconds stay_away_lifetime{20};
/// Firewalls that drop pings usually pass pcsd's port between the nodes.
constexpr std::uint16_t pcsd_port = 2224;

int knock(const net::IpAddress& address, std::uint16_t port)
{
    return net::Knock(address, port).outcome(Deadline::after(peer_probe_budget));
}

/// After packet loss, one answer proves little. At other times a series could be mistaken for loss,
/// because a firewall may limit the rate of pings.
PeerState probe_with(const std::function<bool()>& answers, bool is_after_loss)
{
    constexpr int tries_after_loss = 4;
    constexpr int series_after_loss = 20;
    for (int tries = is_after_loss ? tries_after_loss : 1; !answers();) {
        if (--tries == 0) {
            return PeerState::unreachable;
        }
    }
    for (int count = 1; is_after_loss && count < series_after_loss; ++count) {
        if (!answers()) {
            return PeerState::lossy;
        }
    }
    return PeerState::reachable;
}

PeerState probe_network(const net::IpAddress& address, bool is_after_loss)
{
    const auto ping = [&] {
        return net::answers_ping(address, Deadline::after(peer_probe_budget)).value_or(false);
    };
    const auto connect = [&] {
        return std::ranges::contains(std::array{0, ECONNREFUSED}, knock(address, pcsd_port));
    };
    const auto pinged = probe_with(ping, is_after_loss);
    return pinged == PeerState::reachable ? pinged
                                          : std::max(pinged, probe_with(connect, is_after_loss));
}

class RejoinGuard {
public:
    RejoinGuard(
        const mysql::Settings& settings,
        const std::vector<std::uint32_t>& peers,
        bool is_after_loss)
        : settings_(settings)
        , is_after_loss_(is_after_loss)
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
            // The rules of the ended lease would drop the probes.
            const bool probes =
                earliest.passed() && mysql::read_host_lease(settings_.resource).ended.empty();
            const auto step =
                probes ? model::next_rejoin_step(probe_peers()) : RejoinStep::stay_away;
            if (step == RejoinStep::finish || !is_needed()) {
                break;
            }
            // A probe may be lost, or the network may return in the middle of one.
            isolate(
                std::exchange(last, step) == step ? step == RejoinStep::stay_away : is_isolated_);
            report(probes && is_isolated_ && step == RejoinStep::stay_away);
            pause_for(probes ? next.remaining() : model::renewal_interval);
        }
        isolate(false);
        report(false);
    }

private:
    PeerState probe(const net::IpAddress& address)
    {
        if (const auto state = probe_network(address, is_after_loss_);
            state != PeerState::reachable) {
            return state;
        }
        if (!trust_acceptance_until_.passed()) {
            return PeerState::serving;
        }
        const int outcome = knock(address, static_cast<std::uint16_t>(settings_.port));
        if (outcome == 0) {
            trust_acceptance_until_ = Deadline::after(pause_after_accepted_probe);
        }
        return outcome == 0 || outcome == ENETUNREACH ? PeerState::serving : PeerState::reachable;
    }

    std::vector<PeerState> probe_peers()
    {
        std::vector<PeerState> states;
        unreachable_.clear();
        for (const auto& links : peers_) {
            auto state = PeerState::unreachable;
            for (const auto& address : links) {
                state = state < PeerState::reachable ? std::max(state, probe(address)) : state;
            }
            if (state < PeerState::reachable) {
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
            log::failure(net::run_filter_commands(net::stay_away_rules(settings_.port, lifetime)));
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
                    " without packet loss; check the network, or, if that node is gone "
                    "permanently, run: pkill mmm-rejoin"));
        } else {
            log::notice("this host may rejoin the cluster");
        }
    }

    const mysql::Settings& settings_;
    bool is_after_loss_;
    Deadline trust_acceptance_until_ = Deadline::after({});
    std::vector<std::vector<net::IpAddress>> peers_;
    std::vector<std::string> unreachable_;
    bool is_isolated_ = false;
    bool was_waiting_ = false;
};

} // namespace

void guard_rejoin(
    const mysql::Settings& settings,
    const std::vector<std::uint32_t>& peers,
    std::chrono::milliseconds at_least,
    bool is_after_loss)
{
    if (peers.empty()) {
        return; // the process that has seen the lease end has started the guard
    }
    log::failure(run_in_background("mmm-rejoin", {}, [settings, peers, at_least, is_after_loss] {
        const auto earliest = Deadline::after(at_least);
        RejoinGuard(settings, peers, is_after_loss).run(earliest);
    }));
}

} // namespace mmm::mond
