// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/logged_transaction.h"

#include "lib/base/byte_cursor.h"
#include "lib/base/cat.h"

#include <algorithm>
#include <bit>
#include <string>
#include <utility>

namespace mmm::model {

namespace {

namespace event_type {
constexpr unsigned query = 2;
constexpr unsigned stop = 3;
constexpr unsigned rotate = 4;
constexpr unsigned xid = 16;
constexpr unsigned incident = 26;
constexpr unsigned mysql_gtid = 33;
constexpr unsigned anonymous_gtid = 34;
constexpr unsigned previous_gtids = 35;
constexpr unsigned xa_prepare = 38;
constexpr unsigned tagged_gtid = 42;
constexpr unsigned mariadb_gtid = 162;
constexpr unsigned gtid_list = 163;
constexpr unsigned start_encryption = 164;
constexpr unsigned compressed_query = 165;
} // namespace event_type

constexpr std::size_t uuid_bytes = 16;
constexpr std::size_t checksum_bytes = 4;

std::uint32_t checksum_of_event(std::string_view event)
{
    constexpr std::uint32_t crc32_polynomial = 0xedb88320;
    std::uint32_t sum = ~0U;
    for (const char byte : event.substr(0, event.size() - checksum_bytes)) {
        sum ^= static_cast<unsigned char>(byte);
        for (int bit = 0; bit < 8; ++bit) {
            sum = (sum >> 1U) ^ ((sum & 1U) * crc32_polynomial);
        }
    }
    return ~sum;
}

/// Of MySQL's serialization library: the low bits that are set count the further bytes.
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

Error log_without_gtid()
{
    return Error{Errc::unsupported, "it has no GTIDs (gtid_mode=ON gives them)"};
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

struct MysqlBeginning {
    std::string origin;
    std::uint64_t number = 0;
    std::uint64_t committed_us = 0; ///< on the writer; 0: not told
    std::uint64_t length = 0;       ///< 0: not told
};

MysqlBeginning untagged_beginning(ByteCursor& body)
{
    constexpr std::size_t logical_clock = 17;
    constexpr std::size_t time_bytes = 7;
    constexpr std::uint64_t original_follows = std::uint64_t{1} << 55U;
    MysqlBeginning found;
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
MysqlBeginning tagged_beginning(ByteCursor& body)
{
    enum Field : unsigned { uuid = 1, number = 2, tag = 3, here = 6, original = 7, length = 8 };

    for (int i = 0; i < 3; ++i) {
        short_number(body); // version, size, and the last field that has to be known
    }
    MysqlBeginning found;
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

/// With the event's checksum behind, if the log has any.
std::string_view statement_in(std::string_view event)
{
    auto body = body_of(event);
    body.bytes(8);
    const auto schema = body.little(1);
    body.bytes(2);
    body.bytes(body.little(2) + schema + 1);
    return body.bytes(body.left());
}

bool is_just(std::string_view statement, std::string_view word)
{
    return statement.starts_with(word) &&
           (statement.size() == word.size() || statement.size() == word.size() + checksum_bytes);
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
    return bytes.size() >= event_head_size && head.size >= event_head_size ? std::optional(head)
                                                                           : std::nullopt;
}

std::optional<std::string> without_strict_mode(std::string event)
{
    // The variables of a statement begin with its flags and its sql_mode, each behind its code.
    constexpr std::size_t flags_code_at = event_head_size + 13;
    constexpr std::size_t mode_code_at = flags_code_at + 5;
    constexpr std::size_t strict_byte_at = mode_code_at + 3;
    constexpr char strict_bits = 0x60;
    const auto type = head_of_event(event).value_or(EventHead()).type;
    if ((type != event_type::query && type != event_type::compressed_query) ||
        event.size() <= strict_byte_at + checksum_bytes || event[flags_code_at] != 0 ||
        event[mode_code_at] != 1 || (event[strict_byte_at] & strict_bits) == 0) {
        return std::nullopt;
    }
    const auto sum_at = event.size() - checksum_bytes;
    const bool has_checksum =
        ByteCursor(std::string_view(event).substr(sum_at)).little(checksum_bytes) ==
        checksum_of_event(event);
    event[strict_byte_at] = static_cast<char>(event[strict_byte_at] & ~strict_bits);
    const auto sum = checksum_of_event(event);
    for (std::size_t i = 0; has_checksum && i < checksum_bytes; ++i) {
        event[sum_at + i] = static_cast<char>(sum >> (8 * i));
    }
    return event;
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

Result<std::optional<LoggedTransaction>>
EventGrouper::add(const EventHead& head, std::string_view event, std::uint64_t offset)
{
    is_closed_ = head.type == event_type::rotate || head.type == event_type::stop;
    if (head.type == event_type::anonymous_gtid) {
        return log_without_gtid();
    }
    if (head.type == event_type::mariadb_gtid || head.type == event_type::mysql_gtid ||
        head.type == event_type::tagged_gtid) {
        auto before = std::exchange(open_, std::nullopt);
        auto opened = open(head, event, offset);
        return opened ? Result<std::optional<LoggedTransaction>>(std::move(before))
                      : std::move(opened).error();
    }
    if (!open_ || is_closed_) {
        incident_ = head.type == event_type::incident ? incident_.value_or(offset) : incident_;
        return std::exchange(open_, std::nullopt);
    }
    open_->end = offset + head.size;
    return ends_with(head, event, offset) ? std::exchange(open_, std::nullopt) : std::nullopt;
}

Result<> EventGrouper::open(const EventHead& head, std::string_view event, std::uint64_t offset)
{
    constexpr std::uint64_t stands_alone = 1;
    constexpr std::uint64_t second = 1000000;
    LoggedTransaction begun{
        .gtid = {},
        .time = head.time,
        .begin = std::exchange(incident_, std::nullopt).value_or(offset),
        .end = offset + head.size};
    auto body = body_of(event);
    told_end_.reset();
    if (head.type == event_type::mariadb_gtid) {
        const auto number = body.little(8);
        begun.numbers = {
            static_cast<std::uint32_t>(body.little(4)), head.server_id, number, number};
        begun.gtid = Transactions::up_to(to_position(*begun.numbers));
        statement_ =
            (body.little(1) & stands_alone) != 0 ? Statement::ends_it : Statement::is_a_part;
    } else {
        const auto told = head.type == event_type::tagged_gtid ? tagged_beginning(body)
                                                               : untagged_beginning(body);
        begun.gtid = Transactions::parse(cat(told.origin, ":", told.number)).value_or({});
        if (told.number > 1) {
            begun.predecessor =
                Transactions::parse(cat(told.origin, ":", told.number - 1)).value_or({});
        }
        if (told.committed_us != 0) {
            begun.time = static_cast<std::int64_t>(told.committed_us / second);
        }
        if (told.length != 0) {
            told_end_ = offset + told.length;
        }
        statement_ = Statement::may_open_it;
    }
    if (body.has_failed() || begun.gtid.empty()) {
        return damaged_event();
    }
    open_ = std::move(begun);
    return {};
}

bool EventGrouper::ends_with(const EventHead& head, std::string_view event, std::uint64_t offset)
{
    if (told_end_) {
        return offset + head.size >= *told_end_;
    }
    if (head.type != event_type::query && head.type != event_type::compressed_query) {
        return head.type == event_type::xid || head.type == event_type::xa_prepare;
    }
    const auto statement = statement_in(event);
    if (statement_ == Statement::is_a_part) {
        return is_just(statement, "COMMIT") || is_just(statement, "ROLLBACK");
    }
    const bool opens = statement_ == Statement::may_open_it &&
                       (is_just(statement, "BEGIN") || statement.starts_with("XA START"));
    statement_ = Statement::is_a_part;
    return !opens;
}

} // namespace mmm::model
