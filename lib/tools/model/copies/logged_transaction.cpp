// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/logged_transaction.h"

#include "lib/base/byte_cursor.h"
#include "lib/base/cat.h"

#include <zlib.h>

#include <algorithm>
#include <string>
#include <utility>

namespace mmm::model {

namespace {

std::uint32_t checksum_of_event(std::string_view event)
{
    return extend_checksum(0, event.substr(0, event.size() - event_checksum_size));
}

bool is_just(std::string_view statement, std::string_view word)
{
    return statement.starts_with(word) && (statement.size() == word.size() ||
                                           statement.size() == word.size() + event_checksum_size);
}

} // namespace

std::uint32_t extend_checksum(std::uint32_t sum, std::string_view bytes)
{
    const void* data = bytes.empty() ? "" : bytes.data(); // a null pointer would reset the sum
    return static_cast<std::uint32_t>(
        ::crc32_z(sum, static_cast<const Bytef*>(data), bytes.size()));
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
        event.size() <= strict_byte_at + event_checksum_size || event[flags_code_at] != 0 ||
        event[mode_code_at] != 1 || (event[strict_byte_at] & strict_bits) == 0) {
        return std::nullopt;
    }
    const auto sum_at = event.size() - event_checksum_size;
    const bool has_checksum =
        ByteCursor(std::string_view(event).substr(sum_at)).little(event_checksum_size) ==
        checksum_of_event(event);
    event[strict_byte_at] = static_cast<char>(event[strict_byte_at] & ~strict_bits);
    const auto sum = checksum_of_event(event);
    for (std::size_t i = 0; has_checksum && i < event_checksum_size; ++i) {
        event[sum_at + i] = static_cast<char>(sum >> (8 * i));
    }
    return event;
}

Result<std::optional<LoggedTransaction>>
EventGrouper::add(const EventHead& head, std::string_view event, std::uint64_t offset)
{
    is_closed_ = head.type == event_type::rotate || head.type == event_type::stop;
    if (head.type == event_type::anonymous_gtid) {
        return log_without_gtid();
    }
    if (head.is_gtid()) {
        auto before = std::exchange(open_, std::nullopt);
        auto opened = open(head, event, offset);
        RETURN_IF_ERROR(opened);
        return before;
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
    constexpr std::uint64_t second = 1000000;
    auto decoded = decode_gtid_event(head, event);
    RETURN_IF_ERROR(decoded);
    open_ = LoggedTransaction{
        .gtid = std::move(decoded->gtid),
        .numbers = decoded->numbers,
        .predecessor = decoded->predecessor(),
        .time = decoded->committed_us == 0
                    ? head.time
                    : static_cast<std::int64_t>(decoded->committed_us / second),
        .begin = std::exchange(incident_, std::nullopt).value_or(offset),
        .end = offset + head.size};
    told_end_ = decoded->length == 0 ? std::nullopt : std::optional(offset + decoded->length);
    if (decoded->numbers) {
        statement_ = decoded->is_one_statement ? Statement::ends_it : Statement::is_a_part;
    } else {
        statement_ = Statement::may_open_it;
    }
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
