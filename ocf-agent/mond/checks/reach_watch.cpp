// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/reach_watch.h"

#include "lib/base/clock.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "ocf-agent/mysql/host/reach.h"

#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

namespace mmm::mond {

namespace {

/// A server that has just been restarted is still missed for a moment.
constexpr std::chrono::milliseconds complaint_counts_after{2000};
/// That a client got in says nothing about later ones.
constexpr std::chrono::seconds refutation_lasts{30};

/// All addresses of this host, floating ones too, in the form that getnameinfo() gives with
/// `flags`.
std::vector<std::string> own_hosts(int flags)
{
    ifaddrs* first = nullptr;
    if (::getifaddrs(&first) != 0) {
        return {};
    }
    const std::unique_ptr<ifaddrs, decltype(&::freeifaddrs)> owner(first, ::freeifaddrs);
    std::vector<std::string> hosts;
    for (const auto* each = first; each != nullptr; each = each->ifa_next) {
        std::array<char, NI_MAXHOST> host{};
        if (each->ifa_addr != nullptr &&
            ::getnameinfo(
                each->ifa_addr,
                each->ifa_addr->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6),
                host.data(),
                host.size(),
                nullptr,
                0,
                flags) == 0) {
            hosts.emplace_back(host.data());
        }
    }
    return hosts;
}

/// A client on this host passes no firewall, whichever address it uses.
std::vector<model::ClientSession> from_other_hosts(std::vector<model::ClientSession> sessions)
{
    const auto drop = [&](const std::vector<std::string>& hosts) {
        std::erase_if(sessions, [&](const auto& each) {
            return each.is_local || contains(hosts, each.host);
        });
    };
    drop(own_hosts(NI_NUMERICHOST));
    // The name service is asked only if the server does so too.
    if (std::ranges::any_of(
            sessions, [](const auto& each) { return !net::parse_ip_address(each.host); })) {
        drop(own_hosts(NI_NAMEREQD));
    }
    return sessions;
}

std::uint64_t newest_of(const std::vector<model::ClientSession>& sessions)
{
    const auto newest = std::ranges::max_element(sessions, {}, &model::ClientSession::id);
    return newest == sessions.end() ? 0 : newest->id;
}

} // namespace

model::Checked ReachWatch::run(const ocf::Call& call)
{
    const auto reach = look(call);
    view_.shut_out = reach ? reach->shut_out : "";
    view_.may_move = reach && reach->may_move;
    return {reach ? std::vector{reach->doubt} : std::vector<model::Doubt>(), is_suspicious()};
}

std::optional<model::WritersReach> ReachWatch::look(const ocf::Call& call)
{
    const auto& node = call.environment.node;
    model::UnreachedWriter seen;
    if (mysql::read_agent_state(settings_.resource).role.writer == node) {
        seen.witnesses = mysql::read_unreached(call).of(node);
    }
    if (seen.witnesses.empty()) {
        complaint_.reset();
        return std::nullopt;
    }
    const auto server =
        mysql::connect_local(settings_, call.deadline.within(settings_.check_timeout));
    const auto facts = server ? (*server)->read_facts() : server.error();
    const auto sessions = facts ? (*server)->read_client_sessions() : facts.error();
    if (!sessions || facts->read_only) {
        return std::nullopt;
    }
    const auto position = model::WritersPosition::of(*facts);
    if (!complaint_) {
        complaint_ = {uptime_ms(), newest_of(*sessions), position};
    }
    const std::chrono::milliseconds lasted(uptime_ms() - complaint_->since_ms);
    if (lasted < complaint_counts_after) {
        return std::nullopt;
    }
    add_candidate(call, std::exchange(complaint_->position, position), seen);
    // The witnesses take some seconds to withdraw their complaint when a firewall opens again.
    const bool has_reconnected = complaint_->has_candidate_lost_link && seen.is_candidate_linked;
    complaint_->has_candidate_lost_link |= !seen.candidate.empty() && !seen.is_candidate_linked;
    if (has_reconnected || model::do_clients_get_in(
                               from_other_hosts(*sessions),
                               complaint_->newest_session,
                               std::chrono::duration_cast<std::chrono::seconds>(lasted),
                               seen.candidate_receives)) {
        complaint_ = {
            uptime_ms(), newest_of(*sessions), position, Deadline::after(refutation_lasts)};
    }
    return is_suspicious() ? std::optional(model::judge_unreached_writer(seen)) : std::nullopt;
}

void ReachWatch::add_candidate(
    const ocf::Call& call,
    const model::WritersPosition& position,
    model::UnreachedWriter& seen) const
{
    const auto term =
        mysql::TermStore(settings_).read_record(call.environment.node, call.deadline).value_or({});
    if (!term || !term->broken_log.empty()) {
        return;
    }
    seen.replicas_have_all = term->durability == model::Durability::lossless && !term->is_alone() &&
                             term->strangers.empty();
    auto masters = settings_.masters;
    std::erase_if(
        masters, [&](const std::string& name) { return !contains(seen.witnesses, name); });
    for (const auto& host :
         mysql::observe_hosts(settings_, masters, call.deadline.within(settings_.check_timeout))) {
        if (host.facts && host.facts->link && host.facts->link->filter.empty() &&
            !seen.candidate_receives) {
            seen.candidate = host.name;
            seen.is_candidate_linked = host.facts->link->receiver == model::Receiver::running;
            seen.candidate_receives =
                host.facts->link->running() && position.is_received_by(*host.facts);
        }
    }
}

} // namespace mmm::mond
