// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/binlog_file.h"

#include "lib/base/cat.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/log/own_writes.h"

#include <algorithm>
#include <array>
#include <cstdint>

namespace mmm::db {

namespace {

constexpr std::string_view magic{"\xfe\x62\x69\x6e", 4};
constexpr std::size_t header_size = 19;
constexpr std::size_t type_at = 4;
constexpr std::size_t server_id_at = 5;
constexpr std::size_t size_at = 9;
constexpr std::size_t flags_at = 17;
constexpr std::uint64_t in_use_flag = 0x1; ///< LOG_EVENT_BINLOG_IN_USE_F
constexpr std::uint64_t query_event = 2;
constexpr std::uint64_t xid_event = 16; ///< ends a transaction of InnoDB
constexpr std::uint64_t mysql_gtid_event = 33;
constexpr std::uint64_t previous_gtids_event = 35;
constexpr std::uint64_t xa_prepare_event = 38;
constexpr std::uint64_t compressed_transaction_event = 40;
constexpr std::uint64_t mysql_tagged_gtid_event = 42;
constexpr std::uint64_t mariadb_gtid_event = 162;
constexpr std::uint64_t start_encryption_event = 164;
constexpr std::size_t gtid_body_size = 12; ///< sequence number, then domain
/// Of MySQL: flags, then the server's UUID, then the number.
constexpr std::size_t uuid_at = 1;
constexpr std::size_t uuid_size = 16;
constexpr std::size_t mysql_gtid_body_size = uuid_at + uuid_size + 8;

/// An unsigned number of `size` bytes, the lowest first.
std::uint64_t number_at(std::string_view bytes, std::size_t at, std::size_t size)
{
    std::uint64_t number = 0;
    for (std::size_t i = 0; i < size; ++i) {
        number |= static_cast<std::uint64_t>(static_cast<unsigned char>(bytes[at + i])) << (8 * i);
    }
    return number;
}

/// An event of a file, which has all of it.
struct Event {
    std::size_t at = 0;
    std::uint64_t type = 0;
    std::uint32_t server_id = 0;
    std::size_t size = 0;
};

/// Nothing at the end, and where the file is torn or unreadable.
std::optional<Event> event_at(std::string_view binlog, std::size_t at)
{
    if (at + header_size > binlog.size()) {
        return std::nullopt;
    }
    const auto size = static_cast<std::size_t>(number_at(binlog, at + size_at, 4));
    if (size < header_size || size > binlog.size() - at) {
        return std::nullopt;
    }
    return Event{
        at,
        number_at(binlog, at + type_at, 1),
        static_cast<std::uint32_t>(number_at(binlog, at + server_id_at, 4)),
        size};
}

/// The GTID that a transaction of MariaDB begins with; nothing for other events.
std::optional<model::GtidRange> mariadb_gtid(std::string_view binlog, const Event& event)
{
    if (event.type != mariadb_gtid_event || event.size < header_size + gtid_body_size) {
        return std::nullopt;
    }
    const auto sequence = number_at(binlog, event.at + header_size, 8);
    const auto domain = number_at(binlog, event.at + header_size + 8, 4);
    return model::GtidRange{
        static_cast<std::uint32_t>(domain), event.server_id, sequence, sequence};
}

std::string uuid_of(std::string_view bytes)
{
    constexpr std::string_view digits = "0123456789abcdef";
    std::string uuid;
    for (std::size_t i = 0; i < uuid_size; ++i) {
        const auto byte = static_cast<unsigned char>(bytes[i]);
        uuid += i == 4 || i == 6 || i == 8 || i == 10 ? "-" : "";
        uuid += digits[byte >> 4U];
        uuid += digits[byte & 0xfU];
    }
    return uuid;
}

/// The GTID that a transaction begins with; nothing for other events, and for MySQL's with a tag.
std::optional<std::string> gtid_of(std::string_view binlog, const Event& event)
{
    if (const auto gtid = mariadb_gtid(binlog, event)) {
        return model::to_text(std::vector{*gtid});
    }
    if (event.type != mysql_gtid_event || event.size < header_size + mysql_gtid_body_size) {
        return std::nullopt;
    }
    const auto body = event.at + header_size;
    return cat(
        uuid_of(binlog.substr(body + uuid_at, uuid_size)),
        ":",
        number_at(binlog, body + uuid_at + uuid_size, 8));
}

bool begins_transaction_of(
    std::string_view binlog, const Event& event, const model::ServerIdentity& server)
{
    if (const auto gtid = mariadb_gtid(binlog, event)) {
        return event.server_id == server.server_id &&
               model::is_closed_domain(gtid->domain, server.server_id);
    }
    if (server.server_id != 0) {
        return event.server_id == server.server_id &&
               (event.type == mysql_gtid_event || event.type == mysql_tagged_gtid_event);
    }
    return event.type == mysql_gtid_event && event.size >= header_size + mysql_gtid_body_size &&
           uuid_of(binlog.substr(event.at + header_size + uuid_at, uuid_size)) == server.uuid;
}

/// A transaction of a file of MySQL.
struct Logged {
    Event begin;
    /// Of the events behind the first, as far as the file has them.
    std::vector<std::uint64_t> types;
};

std::vector<Logged> mysql_transactions(std::string_view binlog)
{
    std::vector<Logged> found;
    for (auto event = event_at(binlog, magic.size()); event;
         event = event_at(binlog, event->at + event->size)) {
        if (event->type == mysql_gtid_event || event->type == mysql_tagged_gtid_event) {
            found.push_back({*event, {}});
        } else if (!found.empty()) {
            found.back().types.push_back(event->type);
        }
    }
    return found;
}

/// BEGIN and COMMIT. With such a one a writer accepts what a closed server wrote by itself.
bool is_empty(const Logged& transaction)
{
    return transaction.types == std::vector{query_event, query_event};
}

/// With the event's checksum behind, if the log has any. Empty when the event is too short.
std::string_view statement_of(std::string_view binlog, const Event& query)
{
    constexpr std::size_t schema_size_at = header_size + 8;
    constexpr std::size_t variables_size_at = header_size + 11;
    constexpr std::size_t variables_at = header_size + 13;
    const auto bytes = binlog.substr(query.at, query.size);
    if (bytes.size() < variables_at) {
        return {};
    }
    const auto schema_at = variables_at + number_at(bytes, variables_size_at, 2);
    const auto begin =
        static_cast<std::size_t>(schema_at + number_at(bytes, schema_size_at, 1) + 1);
    return bytes.substr(std::min(begin, bytes.size()));
}

/// FLUSH, ANALYZE and the like.
bool is_maintenance(std::string_view binlog, const Logged& transaction)
{
    const auto query = event_at(binlog, transaction.begin.at + transaction.begin.size);
    if (!query || transaction.types != std::vector{query_event}) {
        return false;
    }
    const auto statement = statement_of(binlog, *query);
    return !statement.empty() &&
           !model::DataWatch(model::SystemTables::matter).changes_data(statement);
}

/// The last one may be torn: then the server itself takes it out of the log.
bool is_rolled_back_without_its_log(const Logged& transaction, bool is_last)
{
    constexpr std::array ends{query_event, xa_prepare_event, compressed_transaction_event};
    const auto last_type = transaction.types.empty() ? 0 : transaction.types.back();
    return last_type == xid_event || is_empty(transaction) ||
           (is_last && std::ranges::find(ends, last_type) == ends.end());
}

} // namespace

bool is_in_use(std::string_view binlog)
{
    return binlog.starts_with(magic) && binlog.size() >= magic.size() + header_size &&
           (number_at(binlog, magic.size() + flags_at, 2) & in_use_flag) != 0;
}

bool was_closed(std::string_view binlog)
{
    return binlog.starts_with(magic) && binlog.size() >= magic.size() + header_size &&
           !is_in_use(binlog);
}

bool is_encrypted(std::string_view binlog)
{
    if (!binlog.starts_with(magic) || binlog.size() < magic.size() + header_size) {
        return false;
    }
    const auto second =
        magic.size() + static_cast<std::size_t>(number_at(binlog, magic.size() + size_at, 4));
    return second + header_size <= binlog.size() &&
           number_at(binlog, second + type_at, 1) == start_encryption_event;
}

bool is_of_mysql(std::string_view binlog)
{
    const auto first = binlog.starts_with(magic) ? event_at(binlog, magic.size()) : std::nullopt;
    const auto second = first ? event_at(binlog, first->at + first->size) : std::nullopt;
    return second && second->type == previous_gtids_event;
}

std::vector<std::string> transactions_from(std::string_view binlog, std::size_t offset)
{
    std::vector<std::string> transactions;
    if (!binlog.starts_with(magic)) {
        return transactions;
    }
    for (auto event = event_at(binlog, magic.size()); event;
         event = event_at(binlog, event->at + event->size)) {
        if (event->at < offset) {
            continue;
        }
        if (event->type == mysql_tagged_gtid_event) {
            break;
        }
        if (auto gtid = gtid_of(binlog, *event)) {
            transactions.push_back(std::move(*gtid));
        }
    }
    return transactions;
}

std::string last_transaction(std::string_view binlog)
{
    std::optional<Event> last;
    for (auto event = binlog.starts_with(magic) ? event_at(binlog, magic.size()) : std::nullopt;
         event;
         event = event_at(binlog, event->at + event->size)) {
        if (event->type == mysql_gtid_event || event->type == mariadb_gtid_event) {
            last = event;
        }
    }
    return last ? gtid_of(binlog, *last).value_or("") : "";
}

std::optional<std::size_t>
end_to_roll_back(std::string_view binlog, const model::Transactions& theirs)
{
    if (!is_of_mysql(binlog)) {
        return std::nullopt;
    }
    // So many appliers there can be, each with a commit behind one that waits for a replica: what
    // the writer has may stand behind what it lacks.
    constexpr int most_appliers = 1024;
    const auto logged = mysql_transactions(binlog);
    const auto self = event_at(binlog, magic.size())->server_id;
    std::optional<std::size_t> end;
    int known = 0;
    for (auto one = logged.rbegin(); one != logged.rend() && known <= most_appliers; ++one) {
        const auto gtid = gtid_of(binlog, one->begin);
        const auto transaction =
            gtid ? model::Transactions::parse(*gtid) : Result<model::Transactions>();
        if (!transaction || transaction->empty()) {
            return std::nullopt;
        }
        const bool is_known = theirs.covers(*transaction);
        if (!is_rolled_back_without_its_log(*one, one == logged.rbegin())) {
            const bool is_fetched = one->begin.server_id != self;
            const bool may_stay =
                is_known || known > 0 || is_fetched || is_maintenance(binlog, *one);
            return may_stay ? end : std::nullopt;
        }
        known += is_known ? 1 : 0;
        end = is_known ? end : one->begin.at;
    }
    return end;
}

std::optional<std::vector<std::uint64_t>>
transactions_of(std::string_view binlog, const model::ServerIdentity& server)
{
    if (!binlog.starts_with(magic) || is_encrypted(binlog)) {
        return std::nullopt;
    }
    std::vector<std::uint64_t> offsets;
    for (auto event = event_at(binlog, magic.size()); event;
         event = event_at(binlog, event->at + event->size)) {
        if (begins_transaction_of(binlog, *event, server)) {
            offsets.push_back(event->at);
        }
    }
    return offsets;
}

} // namespace mmm::db
