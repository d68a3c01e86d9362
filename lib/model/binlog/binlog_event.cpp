// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/binlog/binlog_event.h"

#include "lib/base/byte_cursor.h"
#include "lib/base/cat.h"

#include <bit>
#include <vector>

namespace mmm::model {

namespace {

constexpr std::size_t uuid_bytes = 16;

/// An integer of MySQL's serialization library: the low bits that are set count the further bytes.
std::uint64_t short_number(ByteCursor& bytes)
{
    const auto first = bytes.little(1);
    const auto further = static_cast<unsigned>(std::countr_one(first));
    return further == 8 ? bytes.little(8) : (first | bytes.little(further) << 8U) >> (further + 1);
}

ByteCursor body_of(std::string_view event)
{
    ByteCursor fields(event);
    fields.bytes(event_head_size);
    return fields;
}

Error damaged_event()
{
    return Error{Errc::malformed_input, "it has a damaged event"};
}

/// "UUID" or "UUID:TAG"
std::string origin_text(std::string_view uuid, std::string_view tag)
{
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text;
    for (std::size_t i = 0; i < uuid.size(); ++i) {
        const auto byte = static_cast<unsigned char>(uuid[i]);
        text += i == 4 || i == 6 || i == 8 || i == 10 ? "-" : "";
        text += {digits[byte >> 4U], digits[byte & 0xfU]};
    }
    return tag.empty() ? text : cat(text, ":", tag);
}

GtidEvent untagged_gtid_in(ByteCursor& body)
{
    constexpr std::size_t logical_clock = 17;
    constexpr std::size_t time_bytes = 7;
    constexpr std::uint64_t original_follows = std::uint64_t{1} << 55U;
    GtidEvent found;
    body.little(1);
    found.origin = origin_text(body.bytes(uuid_bytes), "");
    found.number = body.little(8);
    if (body.left() > logical_clock + time_bytes) {
        body.bytes(logical_clock);
        const auto here = body.little(time_bytes);
        found.committed_us = (here & original_follows) == 0 ? here : body.little(time_bytes);
        found.length = body.packed();
    }
    return found;
}

/// Each field has its number in front, and some are left out.
GtidEvent tagged_gtid_in(ByteCursor& body)
{
    enum Field : unsigned { uuid = 1, number = 2, tag = 3, here = 6, original = 7, length = 8 };

    for (int i = 0; i < 3; ++i) {
        short_number(body); // version, size, and the last field that has to be known
    }
    GtidEvent found;
    std::string server;
    std::string_view name;
    for (std::uint64_t id = 0; id < length && !body.has_failed();) {
        id = short_number(body);
        const auto value = short_number(body);
        if (id == uuid) {
            server.assign(1, static_cast<char>(value));
            while (server.size() < uuid_bytes) {
                server += static_cast<char>(short_number(body));
            }
        }
        name = id == tag ? body.bytes(value) : name;
        found.number = id == number ? value >> 1U : found.number; // the lowest bit is the sign
        found.committed_us = id == here || id == original ? value : found.committed_us;
        found.length = id == length ? value : found.length;
    }
    found.origin = origin_text(server, name);
    return found;
}

Result<Transactions> previous_gtids_in(ByteCursor& body)
{
    auto origins = body.little(8);
    const bool has_tags = origins >> 56U == 1;
    origins = has_tags ? (origins << 8U) >> 16U : origins;
    std::vector<std::string> sets;
    for (; origins > 0 && !body.has_failed(); --origins) {
        const auto uuid = body.bytes(uuid_bytes);
        auto set = origin_text(uuid, has_tags ? body.bytes(short_number(body)) : "");
        for (auto intervals = body.little(8); intervals > 0 && !body.has_failed(); --intervals) {
            const auto first = body.little(8);
            set += cat(":", first, "-", body.little(8) - 1);
        }
        sets.push_back(std::move(set));
    }
    return Transactions::parse(join(sets, ","));
}

Transactions gtid_list_in(ByteCursor& body)
{
    constexpr std::uint64_t without_flags = (1U << 28U) - 1;
    MariadbPosition position;
    for (auto count = body.little(4) & without_flags; count > 0 && !body.has_failed(); --count) {
        const auto domain = static_cast<std::uint32_t>(body.little(4));
        const auto server = static_cast<std::uint32_t>(body.little(4));
        const auto number = body.little(8);
        position = position.merged_with(to_position({domain, server, number, number}));
    }
    return Transactions::up_to(position);
}

GtidEvent mariadb_gtid_in(ByteCursor& body, std::uint32_t server_id)
{
    constexpr std::uint64_t standalone_flag = 1;
    const auto number = body.little(8);
    const GtidRange numbers{static_cast<std::uint32_t>(body.little(4)), server_id, number, number};
    return {
        Transactions::up_to(to_position(numbers)),
        numbers,
        (body.little(1) & standalone_flag) != 0};
}

} // namespace

std::optional<EventHead> head_of_event(std::string_view bytes)
{
    ByteCursor fields(bytes);
    EventHead head;
    head.time = static_cast<std::int64_t>(fields.little(4));
    head.type = static_cast<unsigned>(fields.little(1));
    head.server_id = static_cast<std::uint32_t>(fields.little(4));
    head.size = static_cast<std::uint32_t>(fields.little(4));
    head.end = static_cast<std::uint32_t>(fields.little(4));
    return bytes.size() >= event_head_size && head.size >= event_head_size ? std::optional(head)
                                                                           : std::nullopt;
}

std::string bytes_of(const EventHead& head)
{
    std::string bytes;
    const auto add = [&](std::uint64_t number, unsigned size) {
        for (unsigned i = 0; i < size; ++i) {
            bytes += static_cast<char>(number >> (8 * i));
        }
    };
    add(static_cast<std::uint64_t>(head.time), 4);
    add(head.type, 1);
    add(head.server_id, 4);
    add(head.size, 4);
    add(head.end, 4);
    add(0, 2);
    return bytes;
}

bool contains_event(std::string_view bytes, std::uint64_t offset, std::uint64_t file_size)
{
    for (; bytes.size() >= event_head_size; bytes.remove_prefix(1), ++offset) {
        // Other bytes name their own end by chance once in four billion times. The lowest bytes are
        // compared first, for speed.
        constexpr std::size_t size_at = 9;
        constexpr std::size_t end_at = 13;
        if (static_cast<char>(offset + static_cast<unsigned char>(bytes[size_at])) !=
            bytes[end_at]) {
            continue;
        }
        const auto head = head_of_event(bytes);
        if (head && offset + head->size <= file_size &&
            head->end == static_cast<std::uint32_t>(offset + head->size)) {
            return true;
        }
    }
    return false;
}

Error damaged_event_at(std::uint64_t offset)
{
    return Error{Errc::malformed_input, cat("the event at position ", offset, " is damaged")};
}

Error log_without_gtid()
{
    return Error{Errc::unsupported, "it has no GTIDs (they need gtid_mode=ON)"};
}

std::string GtidEvent::to_text() const
{
    return numbers ? model::to_text(std::vector{*numbers}) : cat(origin, ":", number);
}

Transactions GtidEvent::predecessor() const
{
    return number > 1 ? Transactions::parse(cat(origin, ":", number - 1)).value_or({})
                      : Transactions();
}

Result<GtidEvent> decode_gtid_event(const EventHead& head, std::string_view event)
{
    auto body = body_of(event);
    GtidEvent decoded;
    if (head.type == event_type::mariadb_gtid) {
        decoded = mariadb_gtid_in(body, head.server_id);
    } else {
        decoded =
            head.type == event_type::tagged_gtid ? tagged_gtid_in(body) : untagged_gtid_in(body);
        decoded.gtid = Transactions::parse(decoded.to_text()).value_or({});
    }
    if (body.has_failed() || decoded.gtid.empty()) {
        return damaged_event();
    }
    return decoded;
}

Result<Transactions> logged_before(std::string_view event)
{
    const auto type = head_of_event(event).value_or(EventHead{}).type;
    if (type == event_type::start_encryption) {
        return Error{Errc::unsupported, "it is encrypted by its server"};
    }
    if (type != event_type::gtid_list && type != event_type::previous_gtids) {
        return log_without_gtid();
    }
    auto body = body_of(event);
    auto before = type == event_type::gtid_list ? gtid_list_in(body) : previous_gtids_in(body);
    return before && !body.has_failed() ? before : damaged_event();
}

std::string_view statement_in(std::string_view event)
{
    auto body = body_of(event);
    body.bytes(8);
    const auto schema = body.little(1);
    body.bytes(2);
    body.bytes(body.little(2) + schema + 1);
    return body.bytes(body.left());
}

std::int64_t end_time_of_statement(const EventHead& head, std::string_view event)
{
    auto body = body_of(event);
    body.bytes(4);
    return head.time + static_cast<std::int64_t>(body.little(4));
}

} // namespace mmm::model
