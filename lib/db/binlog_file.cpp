// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/binlog_file.h"

#include "lib/base/cat.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/log/own_writes.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>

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
constexpr std::uint64_t ignorable_event = 28;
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
std::optional<Event> event_at(const LogBytes& binlog, std::size_t at)
{
    if (at + header_size > binlog.size()) {
        return std::nullopt;
    }
    binlog.reads_at(at);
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

struct Logged {
    Event begin;
    /// The events behind the first, as far as the file has them: how many, and two of their types.
    std::size_t events = 0;
    std::uint64_t first_type = 0;
    std::uint64_t last_type = 0;
};

/// More than a server has sessions, each of which has one commit under way at most.
constexpr std::size_t most_last_transactions = 50000;

/// The last ones of a file, and where its first one begins.
struct LastTransactions {
    std::deque<Logged> last;
    std::size_t first_at = 0;

    [[nodiscard]] bool are_all() const { return last.empty() || last.front().begin.at == first_at; }
};

LastTransactions last_transactions(const LogBytes& binlog)
{
    LastTransactions found;
    auto& last = found.last;
    for (auto event = event_at(binlog, magic.size()); event;
         event = event_at(binlog, event->at + event->size)) {
        if (event->type == mysql_gtid_event || event->type == mysql_tagged_gtid_event ||
            event->type == mariadb_gtid_event) {
            found.first_at = last.empty() ? event->at : found.first_at;
            last.push_back({*event});
            if (last.size() > most_last_transactions) {
                last.pop_front();
            }
        } else if (!last.empty()) {
            auto& transaction = last.back();
            transaction.first_type =
                transaction.events++ == 0 ? event->type : transaction.first_type;
            transaction.last_type = event->type;
        }
    }
    return found;
}

/// Nothing for a transaction with a tag.
std::optional<model::Transactions> as_set(const LogBytes& binlog, const Logged& transaction)
{
    binlog.reads_at(transaction.begin.at);
    const auto gtid = gtid_of(binlog, transaction.begin);
    auto set = gtid ? model::Transactions::parse(*gtid) : Result<model::Transactions>();
    return set && !set->empty() ? std::optional(*std::move(set)) : std::nullopt;
}

/// BEGIN and COMMIT. With such a one a writer accepts what a closed server wrote by itself.
bool is_empty(const Logged& transaction)
{
    return transaction.events == 2 && transaction.first_type == query_event &&
           transaction.last_type == query_event;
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
bool is_maintenance(const LogBytes& binlog, const Logged& transaction)
{
    const auto query = event_at(binlog, transaction.begin.at + transaction.begin.size);
    if (!query || transaction.events != 1 || transaction.first_type != query_event) {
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
    const auto last_type = transaction.last_type;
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

bool is_encrypted(const LogBytes& binlog)
{
    if (!binlog.starts_with(magic) || binlog.size() < magic.size() + header_size) {
        return false;
    }
    const auto second =
        magic.size() + static_cast<std::size_t>(number_at(binlog, magic.size() + size_at, 4));
    return second + header_size <= binlog.size() &&
           number_at(binlog, second + type_at, 1) == start_encryption_event;
}

bool is_of_mysql(const LogBytes& binlog)
{
    const auto first = binlog.starts_with(magic) ? event_at(binlog, magic.size()) : std::nullopt;
    const auto second = first ? event_at(binlog, first->at + first->size) : std::nullopt;
    return second && second->type == previous_gtids_event;
}

std::vector<std::string> transactions_from(const LogBytes& binlog, std::size_t offset)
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

std::string last_transaction(const LogBytes& binlog)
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
end_to_roll_back(const LogBytes& binlog, const model::Transactions& theirs)
{
    if (!is_of_mysql(binlog)) {
        return std::nullopt;
    }
    // So many appliers there can be, each with a commit behind one that waits for a replica: what
    // the writer has may stand behind what it lacks.
    constexpr int most_appliers = 1024;
    const auto found = last_transactions(binlog);
    const auto& logged = found.last;
    const auto self = event_at(binlog, magic.size())->server_id;
    std::optional<std::size_t> end;
    int known = 0;
    for (auto one = logged.rbegin(); one != logged.rend() && known <= most_appliers; ++one) {
        const auto transaction = as_set(binlog, *one);
        if (!transaction) {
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
    return known > most_appliers || found.are_all() ? end : std::nullopt;
}

std::optional<LogGap> needless_part(const LogBytes& binlog, const model::Transactions& theirs)
{
    if (!binlog.starts_with(magic) || is_encrypted(binlog) || binlog.size() <= least_kept_end) {
        return std::nullopt;
    }
    const auto found = last_transactions(binlog);
    const auto latest = std::min<std::size_t>(binlog.size() - least_kept_end, UINT32_MAX);
    std::optional<std::size_t> end;
    for (const auto& transaction : found.last) {
        if (end && transaction.begin.at > latest) {
            break;
        }
        end = transaction.begin.at;
        if (const auto set = as_set(binlog, transaction); !set || !theirs.covers(*set)) {
            break;
        }
    }
    const bool has_gap = end && *end > found.first_at && *end <= UINT32_MAX;
    return has_gap ? std::optional(LogGap{found.first_at, *end}) : std::nullopt;
}

std::string filler_of(const LogGap& gap)
{
    std::string head(header_size, '\0');
    head[type_at] = static_cast<char>(ignorable_event);
    for (std::size_t i = 0; i < 4; ++i) {
        head[size_at + i] = static_cast<char>((gap.end - gap.begin) >> (8 * i));
    }
    return head;
}

std::optional<LogGap> gap_in(const LogBytes& binlog)
{
    constexpr int most_events_of_a_head = 1024;
    auto event = binlog.starts_with(magic) && !is_encrypted(binlog) ? event_at(binlog, magic.size())
                                                                    : std::nullopt;
    for (int seen = 0; event && seen < most_events_of_a_head; ++seen) {
        if (event->type == ignorable_event && event->server_id == 0) {
            return LogGap{event->at, event->at + event->size};
        }
        event = event_at(binlog, event->at + event->size);
    }
    return std::nullopt;
}

std::optional<std::vector<std::uint64_t>>
transactions_of(const LogBytes& binlog, const model::ServerIdentity& server)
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
