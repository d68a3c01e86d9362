// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/host_lease.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

/// The hosts' clocks do not tick quite alike, and the kernel rounds a time-out up.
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

void fields_of_message(auto& table, auto& message)
{
    constexpr std::array<std::string_view, 4> kinds{"renewal", "question", "order", "answer"};
    table.field("kind", message.kind, as_words<LeaseMessage::Kind>(kinds));
    table.field("host", message.host);
    table.field("ms", message.time_ms);
    table.field_if_set("node", message.node);
    table.field_if_set("request", message.request);
    table.field_if_set("term", message.term);
    table.field_if_set("refusal", message.refusal, FieldFormat{encode_field, decode_field});
}

} // namespace

std::chrono::milliseconds HostLease::left(std::int64_t now_ms) const
{
    return std::chrono::milliseconds(
        ended.empty() ? std::max<std::int64_t>(until_ms - now_ms, 0) : 0);
}

void HostLease::renew(std::int64_t asked_ms, std::chrono::milliseconds length)
{
    if (ended.empty()) {
        until_ms = asked_ms + length.count();
        length_ms = length.count();
    }
}

void HostLease::notice(const MembershipChange& change, bool is_first, std::int64_t now_ms)
{
    if (change.quorate == false) {
        end("this host has lost quorum");
    } else if (change.members.size() == 1) {
        end("this host is the only member"); // a quorum device may vote for a fenced host
    } else if (may_have_been_outvoted(change)) {
        end("the other hosts have gone on without this one");
    } else if (is_first && change.ring != ring && left(now_ms).count() == 0) {
        end("hosts have left or joined while nobody renewed this host's lease");
    }
    ring = change.ring;
}

void HostLease::end(std::string_view why)
{
    if (is_held() && ended.empty()) {
        ended = why;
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
    if (!server.has_started) {
        return FencedServerStep::wait;
    }
    return server.has_tcp_sockets && server.since_end >= time_to_disconnect
               ? FencedServerStep::kill
               : FencedServerStep::shut_down;
}

void HeardLeases::hear(std::uint32_t node, std::chrono::milliseconds length, std::int64_t at_ms)
{
    if (length.count() == 0) {
        until_ms_.erase(node);
    } else {
        until_ms_[node] = std::max(until_ms_[node], at_ms + length.count() + clock_margin_ms);
    }
}

void HeardLeases::notice(const MembershipChange& change, std::int64_t now_ms)
{
    std::erase_if(until_ms_, [&](const auto& lease) {
        return std::ranges::contains(change.joined, lease.first) ||
               (std::ranges::contains(change.left, lease.first) &&
                now_ms - lease.second > longest_silence_ms);
    });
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
