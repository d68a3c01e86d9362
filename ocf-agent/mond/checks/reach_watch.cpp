// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/reach_watch.h"

#include "lib/base/clock.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"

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
/// When all firewalls open again, the witnesses may reach the other master some seconds before they
/// withdraw their complaint about the writer.
constexpr std::chrono::seconds candidate_counts_after{8};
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

bool waits_for_replica(const std::optional<model::CommitWait>& wait)
{
    return wait && (wait->cause == model::CommitWait::Cause::no_replica ||
                    wait->cause == model::CommitWait::Cause::silent_replica);
}

bool have_replicas_all(const model::WriterRecord& term)
{
    return term.durability == model::Durability::lossless && !term.is_alone() &&
           term.strangers.empty();
}

} // namespace

model::Checked ReachWatch::run(const ocf::Call& call)
{
    const auto reach = look(call);
    view_.shut_out = reach ? reach->shut_out : "";
    if (reach && reach->may_move) {
        movable_from_ = movable_from_.value_or(Deadline::after(candidate_counts_after));
    } else {
        movable_from_.reset();
    }
    view_.may_move = movable_from_ && movable_from_->passed();
    return {reach ? std::vector{reach->doubt} : std::vector<model::Doubt>(), is_suspicious()};
}

std::optional<model::WritersReach> ReachWatch::look(const ocf::Call& call)
{
    const auto& node = call.environment.node;
    const bool is_writer = mysql::read_agent_state(settings_.resource).role.writer == node;
    const auto unreached = is_writer ? mysql::read_unreached(call) : mysql::Unreached();
    model::UnreachedWriter seen{.witnesses = unreached.of(node)};
    if (seen.witnesses.empty()) {
        complaint_.reset();
        return std::nullopt;
    }
    if (auto verdict = judge_waiting_commits(call, unreached)) {
        return verdict;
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

/// Clients that get in are no comfort if their commits wait for the replicas that cannot. This
/// needs no login, because those clients soon take all connections.
std::optional<model::WritersReach>
ReachWatch::judge_waiting_commits(const ocf::Call& call, const mysql::Unreached& unreached)
{
    const auto& node = call.environment.node;
    if (!waits_for_replica(view_.commit_wait) &&
        !waits_for_replica(mysql::read_agent_state(settings_.resource).commits.wait)) {
        return std::nullopt;
    }
    complaint_ = complaint_.value_or(Complaint{uptime_ms()});
    if (uptime_ms() - complaint_->since_ms < complaint_counts_after.count()) {
        return std::nullopt;
    }
    const auto term = mysql::TermStore(settings_).read_record(node, call.deadline).value_or({});
    const auto witnesses = unreached.of(node);
    auto verdict = model::judge_unreached_writer(
        {.witnesses = witnesses,
         .candidate = model::reached_master(settings_.masters, witnesses, unreached.missed),
         .replicas_have_all = term && term->broken_log.empty() && have_replicas_all(*term)});
    if (!verdict.may_move) {
        return std::nullopt;
    }
    complaint_->refuted_until = Deadline::after({});
    return verdict;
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
    seen.replicas_have_all = have_replicas_all(*term);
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
