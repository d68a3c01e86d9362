// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// If membership changes while mmm_mond is down for a whole fencing lease, the host assumes that it
// was fenced, and its server restarts. If a primary that was isolated in maintenance returns after
// a failover, Pacemaker restarts the writer VIP, which interrupts writes for some seconds.
#include "lib/model/writer/host_lease.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace mmm::model {

namespace {

/// The hosts' clocks do not tick quite alike, and the kernel counts a time-out in ticks.
constexpr std::int64_t clock_margin_ms = 30;
/// A host that has been silent for so long before its loss may have been stopped and started with a
/// version that keeps no lease.
constexpr std::int64_t longest_silence_ms = 60000;

/// Those that have been in another partition may have had quorum there.
bool may_have_been_outvoted(const MembershipChange& change)
{
    const auto back = std::ranges::count_if(
        change.left, [&](auto node) { return std::ranges::contains(change.joined, node); });
    return back > 0 && back >= std::ssize(change.members) - std::ssize(change.joined);
}

std::string node_ids_text(const std::set<std::uint32_t>& nodes)
{
    const auto texts = nodes | std::views::transform([](auto node) { return cat(node); });
    return join(std::ranges::to<std::vector>(texts), ",");
}

std::set<std::uint32_t> parse_node_ids(std::string_view text)
{
    std::set<std::uint32_t> nodes;
    for (const auto& word : split(text, ",")) {
        if (const auto node = parse_number<std::uint32_t>(word)) {
            nodes.insert(*node);
        }
    }
    return nodes;
}

void fields_of_message(auto& table, auto& message)
{
    constexpr auto kinds = std::to_array<std::string_view>(
        {"renewal", "question", "order", "answer", "revocation", "suspension"});
    table.field("kind", message.kind, as_words<LeaseMessage::Kind>(kinds));
    table.field("host", message.host);
    table.field("ms", message.time_ms);
    table.field_if_set("node", message.node);
    table.field_if_set("request", message.request);
    table.field_if_set("term", message.term);
    table.field_if_set("refusal", message.refusal, FieldFormat{encode_field, decode_field});
    table.field_if_set("ring", message.ring);
    table.field_if_set("unfenced", message.unfenced, FieldFormat{node_ids_text, parse_node_ids});
}

} // namespace

std::chrono::milliseconds HostLease::left(std::int64_t now_ms) const
{
    return std::chrono::milliseconds(
        ended.empty() ? std::max<std::int64_t>(until_ms - now_ms, 0) : 0);
}

void HostLease::renew(std::int64_t asked_ms, std::chrono::milliseconds length)
{
    if (ended.empty() && !is_suspended) {
        until_ms = asked_ms + length.count();
        length_ms = length.count();
    }
}

void HostLease::notice(const MembershipChange& change, bool is_first, std::int64_t now_ms)
{
    if (change.ring != ring) {
        maintenance.confirmations.clear();
    }
    if (change.quorate == false) {
        lose_contact("this host has lost quorum", true, now_ms);
    } else if (change.members.size() == 1) { // a quorum device may vote for a fenced host
        lose_contact("this host is the only member", true, now_ms);
    } else if (may_have_been_outvoted(change)) {
        lose_contact("the other hosts have gone on without this one", false, now_ms);
        until_ms = std::min(until_ms, now_ms); // its clock may have stopped too
    } else if (is_first && change.ring != ring && left(now_ms).count() == 0) {
        lose_contact(
            "hosts have left or joined while nobody renewed this host's lease", false, now_ms);
    }
    ring = change.ring;
}

void HostLease::follow(const LeasePolicy& policy, std::size_t members)
{
    if (!policy.is_in_maintenance) {
        maintenance = {};
        if (is_suspended) {
            end("this host lost contact with the cluster during maintenance");
        }
        return;
    }
    maintenance.is_on = true;
    maintenance.is_withdrawing |= !policy.has_pacemaker || (members > 0 && members < policy.nodes);
    // Any quorum that has fenced this host shares a node with this majority.
    if (is_suspended && 2 * (maintenance.confirmations.size() + 1) > policy.nodes) {
        is_suspended = false;
        maintenance.may_drop_lease = false;
    }
}

bool HostLease::is_wanted(const LeasePolicy& policy) const
{
    return (is_held() && policy.is_recorded) || (policy.has_device && !maintenance.is_withdrawing);
}

void HostLease::lose_contact(std::string_view why, bool is_clean_stop, std::int64_t now_ms)
{
    if (!maintenance.is_on) {
        end(why);
    } else if (is_held() && !is_suspended) {
        is_suspended = true;
        // Corosync needs almost a whole lease to notice a failure, but not to notice a clean stop.
        maintenance.may_drop_lease = is_clean_stop && left(now_ms).count() > length_ms / 2;
    }
    maintenance.confirmations.clear();
}

void HostLease::end(std::string_view why)
{
    if (is_held() && ended.empty()) {
        ended = why;
        awaits_parking = true;
    }
}

bool HostLease::is_overdue(std::int64_t now_ms) const
{
    return is_held() && left(now_ms) < std::chrono::milliseconds(length_ms) - 3 * renewal_interval;
}

bool HostLease::is_neglected(std::int64_t now_ms) const
{
    constexpr auto missed_looks = 8;
    return is_held() && ended.empty() && looked_ms != 0 && now_ms > until_ms &&
           now_ms - looked_ms > missed_looks * renewal_interval.count();
}

FencedServerStep next_step_for(const FencedServer& server)
{
    constexpr std::chrono::seconds time_to_become_read_only{3};
    // MySQL waits eight seconds for its replicas before it closes their connections.
    constexpr std::chrono::seconds time_to_disconnect{15};
    if (server.may_be_writable) {
        return server.since_end < time_to_become_read_only ? FencedServerStep::wait
                                                           : FencedServerStep::kill;
    }
    if (!server.has_started || server.awaits_parking) {
        return FencedServerStep::wait;
    }
    return server.has_tcp_sockets && server.since_end >= time_to_disconnect
               ? FencedServerStep::kill
               : FencedServerStep::shut_down;
}

bool may_await_parking(const EndedLease& lease)
{
    return !lease.is_revoked && lease.has_cluster_daemons && lease.has_flush_proof_rules &&
           lease.since_end < time_for_an_action;
}

bool stays_parked(bool has_pacemaker, std::chrono::milliseconds quorate_for)
{
    return has_pacemaker && quorate_for < time_for_an_action;
}

RejoinStep next_rejoin_step(const std::vector<PeerState>& peers)
{
    const auto has = [&](PeerState state) { return std::ranges::contains(peers, state); };
    if (!has(PeerState::unreachable) && !has(PeerState::lossy)) {
        return RejoinStep::finish;
    }
    const bool loses_packets = has(PeerState::lossy) && !has(PeerState::reachable);
    return has(PeerState::serving) || loses_packets ? RejoinStep::stay_away : RejoinStep::allow;
}

void HeardLeases::hear(std::uint32_t node, std::chrono::milliseconds length, std::int64_t at_ms)
{
    if (length.count() == 0) {
        until_ms_.erase(node);
        withdrawn_.insert(node);
    } else {
        withdrawn_.erase(node);
        until_ms_[node] = std::max(until_ms_[node], at_ms + length.count() + clock_margin_ms);
    }
}

void HeardLeases::notice(const MembershipChange& change, std::int64_t now_ms)
{
    std::erase_if(until_ms_, [&](const auto& lease) {
        // Without quorum this host misses the renewals in the partition that has it.
        return change.quorate == false || std::ranges::contains(change.joined, lease.first) ||
               (std::ranges::contains(change.left, lease.first) &&
                now_ms - lease.second > longest_silence_ms);
    });
    std::erase_if(
        withdrawn_, [&](auto node) { return std::ranges::contains(change.joined, node); });
}

std::optional<std::chrono::milliseconds>
HeardLeases::left_of(std::uint32_t node, std::int64_t now_ms) const
{
    const auto lease = until_ms_.find(node);
    if (lease == until_ms_.end()) {
        return std::nullopt;
    }
    return std::chrono::milliseconds(std::max<std::int64_t>(lease->second - now_ms, 0));
}

std::string name_of_term(const std::optional<WriterRecord>& term)
{
    return term ? cat(term->move, "@", term->opened_at_ms) : "none";
}

std::string LeaseMessage::to_text() const
{
    FieldWriter writer;
    fields_of_message(writer, *this);
    return writer.line();
}

std::optional<LeaseMessage> LeaseMessage::parse(std::string_view text)
{
    FieldReader reader(text);
    LeaseMessage message;
    fields_of_message(reader, message);
    return reader.damaged().empty() ? std::optional(message) : std::nullopt;
}

std::string lease_group(std::string_view resource)
{
    return cat("mmm-lease-", resource);
}

} // namespace mmm::model
