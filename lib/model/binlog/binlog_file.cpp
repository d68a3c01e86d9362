// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/binlog/binlog_file.h"

#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/model/binlog/binlog_event.h"
#include "lib/model/gtid/closed_domain.h"
#include "lib/model/log/own_writes.h"

#include <algorithm>
#include <array>
#include <deque>

namespace mmm::model {

namespace {

/// A whole event of a file.
struct FileEvent {
    std::size_t at = 0;
    EventHead head;

    [[nodiscard]] std::size_t end() const { return at + head.size; }

    [[nodiscard]] std::string_view bytes_in(const LogBytes& binlog) const
    {
        return binlog.substr(at, head.size);
    }
};

/// Empty if no whole event begins at that offset.
std::optional<FileEvent> event_at(const LogBytes& binlog, std::size_t at)
{
    if (at + event_head_size > binlog.size()) {
        return std::nullopt;
    }
    binlog.reads_at(at);
    const auto head = head_of_event(binlog.substr(at));
    return head && head->size <= binlog.size() - at ? std::optional(FileEvent{at, *head})
                                                    : std::nullopt;
}

std::optional<FileEvent> first_event_of(const LogBytes& binlog)
{
    return binlog.starts_with(log_magic) ? event_at(binlog, log_magic.size()) : std::nullopt;
}

/// Returns the file's last event, if it has this type and this much of a body. The file is not read
/// from its beginning: the event's header names its own end.
std::optional<FileEvent>
last_event_of(std::string_view binlog, unsigned type, std::size_t body_size)
{
    for (const auto checksum_size : {event_checksum_size, std::size_t{0}}) {
        const auto size = event_head_size + body_size + checksum_size;
        const auto event =
            size <= binlog.size() ? event_at(binlog, binlog.size() - size) : std::nullopt;
        if (event && event->head.type == type && event->head.size == size &&
            event->head.end == static_cast<std::uint32_t>(binlog.size())) {
            return event;
        }
    }
    return std::nullopt;
}

/// 0 if the file has no header of a second event.
unsigned type_of_second_event(const LogBytes& binlog)
{
    const auto first = first_event_of(binlog);
    return first ? head_of_event(binlog.substr(first->end())).value_or(EventHead()).type : 0;
}

/// Calls `take`, which returns a Result, with each event of the file.
template<typename Take>
Result<> for_each_event(const LogBytes& binlog, const Take& take)
{
    if (!binlog.starts_with(log_magic) || is_encrypted(binlog)) {
        return Error{Errc::unsupported, "the file is encrypted, or is not a binary log"};
    }
    auto at = log_magic.size();
    while (const auto event = event_at(binlog, at)) {
        RETURN_IF_ERROR(take(*event));
        at = event->end();
    }
    if (contains_event(binlog.substr(at), at, binlog.size())) {
        return damaged_event_at(at);
    }
    return {};
}

Result<GtidEvent> gtid_at(const LogBytes& binlog, const FileEvent& event)
{
    binlog.reads_at(event.at);
    auto decoded = decode_gtid_event(event.head, event.bytes_in(binlog));
    return decoded ? std::move(decoded) : damaged_event_at(event.at);
}

Result<bool>
is_written_by(const LogBytes& binlog, const FileEvent& event, const ServerIdentity& server)
{
    const bool is_mariadb = event.head.type == event_type::mariadb_gtid;
    const bool has_own_id = event.head.server_id == server.server_id;
    if (is_mariadb ? !has_own_id : server.server_id != 0) {
        return has_own_id;
    }
    const auto decoded = gtid_at(binlog, event);
    RETURN_IF_ERROR(decoded);
    return is_mariadb ? is_closed_domain(decoded->numbers->domain, server.server_id)
                      : decoded->origin.substr(0, decoded->origin.find(':')) == server.uuid;
}

struct FileTransaction {
    FileEvent begin;
    /// The events behind the GTID event, as far as the file has them.
    std::size_t events = 0;
    unsigned first_type = 0;
    unsigned last_type = 0;
};

struct LastTransactions {
    std::deque<FileTransaction> last;
    std::size_t first_at = 0; ///< the offset of the file's first transaction

    [[nodiscard]] bool are_all() const { return last.empty() || last.front().begin.at == first_at; }
};

Result<LastTransactions> last_transactions(const LogBytes& binlog)
{
    // More than a server has sessions, each of which has one commit under way at most.
    constexpr std::size_t most_transactions = 50000;
    LastTransactions found;
    auto& last = found.last;
    RETURN_IF_ERROR(for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        if (event.head.is_gtid()) {
            found.first_at = last.empty() ? event.at : found.first_at;
            last.push_back({event});
            if (last.size() > most_transactions) {
                last.pop_front();
            }
        } else if (!last.empty()) {
            auto& transaction = last.back();
            transaction.first_type =
                transaction.events++ == 0 ? event.head.type : transaction.first_type;
            transaction.last_type = event.head.type;
        }
        return {};
    }));
    return found;
}

/// Only BEGIN and COMMIT. With such a transaction a writer accepts the GTID of a read-only server's
/// FLUSH.
bool is_empty_transaction(const FileTransaction& transaction)
{
    return transaction.events == 2 && transaction.first_type == event_type::query &&
           transaction.last_type == event_type::query;
}

/// FLUSH, ANALYZE and the like.
bool is_maintenance(const LogBytes& binlog, const FileTransaction& transaction)
{
    const auto query = event_at(binlog, transaction.begin.end());
    if (!query || transaction.events != 1 || transaction.first_type != event_type::query) {
        return false;
    }
    const auto statement = statement_in(query->bytes_in(binlog));
    return !statement.empty() && !DataWatch(SystemTables::matter).changes_data(statement);
}

/// The file's last transaction may be torn: then the server itself removes it from the log.
bool is_rolled_back_without_its_log(const FileTransaction& transaction, bool is_last)
{
    constexpr std::array ends{
        event_type::query, event_type::xa_prepare, event_type::compressed_transaction};
    const auto last_type = transaction.last_type;
    return last_type == event_type::xid || is_empty_transaction(transaction) ||
           (is_last && !std::ranges::contains(ends, last_type));
}

/// The first event names the algorithm right before its own checksum.
bool has_checksums(const LogBytes& binlog)
{
    const auto first = first_event_of(binlog);
    return first && binlog[first->end() - event_checksum_size - 1] != 0;
}

std::string_view statement_at(const LogBytes& binlog, const FileEvent& event, bool has_checksum)
{
    auto bytes = event.bytes_in(binlog);
    bytes.remove_suffix(has_checksum ? event_checksum_size : 0);
    return statement_in(bytes);
}

/// The servers write an xid in hexadecimal digits, so other text is no statement of theirs.
std::optional<std::string> xid_behind(std::string_view words, std::string_view statement)
{
    const bool is_xid =
        statement.starts_with(words) &&
        statement.find_first_not_of("X',-0123456789abcdef", words.size()) == std::string::npos;
    return is_xid ? std::optional<std::string>(statement.substr(words.size())) : std::nullopt;
}

/// Behind the table's number and flags, each name has its length in front and a zero behind.
LoggedTable table_of_map(std::string_view event)
{
    constexpr std::size_t first_length_at = event_head_size + 8;
    auto rest = event.substr(std::min(first_length_at, event.size()));
    const auto next_name = [&rest] {
        const std::size_t size = rest.empty() ? 0 : static_cast<unsigned char>(rest.front());
        std::string name(rest.substr(std::min<std::size_t>(1, rest.size()), size));
        rest.remove_prefix(std::min(size + 2, rest.size()));
        return name;
    };
    return {next_name(), next_name()};
}

bool has_first_header(std::string_view binlog)
{
    return binlog.starts_with(log_magic) && binlog.size() >= log_magic.size() + event_head_size;
}

} // namespace

bool is_in_use(std::string_view binlog)
{
    return has_first_header(binlog) && (binlog[log_magic.size() + in_use_flag_at] & 1) != 0;
}

bool was_closed(std::string_view binlog)
{
    return has_first_header(binlog) && !is_in_use(binlog);
}

bool ends_with_shutdown(std::string_view binlog, std::uint32_t server_id)
{
    const auto event = last_event_of(binlog, event_type::stop, 0);
    return event && event->head.server_id == server_id;
}

bool ends_with_rotation(std::string_view binlog, std::string_view next)
{
    constexpr std::size_t position_size = 8;
    const auto event = last_event_of(binlog, event_type::rotate, position_size + next.size());
    return event && binlog.substr(event->at + event_head_size + position_size).starts_with(next);
}

bool is_encrypted(const LogBytes& binlog)
{
    return type_of_second_event(binlog) == event_type::start_encryption;
}

bool is_of_mysql(const LogBytes& binlog)
{
    return type_of_second_event(binlog) == event_type::previous_gtids;
}

Result<std::vector<std::string>> transactions_from(const LogBytes& binlog, std::size_t offset)
{
    std::vector<std::string> gtids;
    const auto read = for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        if (event.at >= offset && event.head.is_gtid()) {
            const auto decoded = gtid_at(binlog, event);
            RETURN_IF_ERROR(decoded);
            gtids.push_back(decoded->to_text());
        }
        return {};
    });
    RETURN_IF_ERROR(read);
    return gtids;
}

Result<Transactions> last_transaction(const LogBytes& binlog)
{
    const auto found = last_transactions(binlog);
    RETURN_IF_ERROR(found);
    if (found->last.empty()) {
        return Transactions();
    }
    auto decoded = gtid_at(binlog, found->last.back().begin);
    RETURN_IF_ERROR(decoded);
    return std::move(decoded->gtid);
}

std::optional<std::size_t> end_to_roll_back(const LogBytes& binlog, const Transactions& theirs)
{
    if (!is_of_mysql(binlog)) {
        return std::nullopt;
    }
    const auto found = last_transactions(binlog);
    if (!found) {
        return std::nullopt;
    }
    // Each applier thread may have a commit behind one that waits for a replica. So transactions
    // that the writer has may follow one that the writer lacks.
    constexpr int most_appliers = 1024;
    const auto& logged = found->last;
    const auto self = first_event_of(binlog)->head.server_id;
    std::optional<std::size_t> end;
    int known = 0;
    for (auto one = logged.rbegin(); one != logged.rend() && known <= most_appliers; ++one) {
        const auto decoded = gtid_at(binlog, one->begin);
        if (!decoded) {
            return std::nullopt;
        }
        const bool is_known = theirs.covers(decoded->gtid);
        if (!is_rolled_back_without_its_log(*one, one == logged.rbegin())) {
            const bool is_fetched = one->begin.head.server_id != self;
            const bool may_stay =
                is_known || known > 0 || is_fetched || is_maintenance(binlog, *one);
            return may_stay ? end : std::nullopt;
        }
        known += is_known ? 1 : 0;
        end = is_known ? end : one->begin.at;
    }
    return known > most_appliers || found->are_all() ? end : std::nullopt;
}

std::optional<LogGap> needless_part(const LogBytes& binlog, const Transactions& theirs)
{
    if (binlog.size() <= least_kept_end) {
        return std::nullopt;
    }
    const auto found = last_transactions(binlog);
    if (!found) {
        return std::nullopt;
    }
    const auto latest = std::min<std::size_t>(binlog.size() - least_kept_end, UINT32_MAX);
    std::optional<std::size_t> end;
    for (const auto& transaction : found->last) {
        if (end && transaction.begin.at > latest) {
            break;
        }
        end = transaction.begin.at;
        if (const auto decoded = gtid_at(binlog, transaction.begin);
            !decoded || !theirs.covers(decoded->gtid)) {
            break;
        }
    }
    const bool has_gap = end && *end > found->first_at && *end <= UINT32_MAX;
    return has_gap ? std::optional(LogGap{found->first_at, *end}) : std::nullopt;
}

std::string filler_of(const LogGap& gap)
{
    return bytes_of(
        {.type = event_type::ignorable, .size = static_cast<std::uint32_t>(gap.end - gap.begin)});
}

std::optional<LogGap> gap_in(const LogBytes& binlog)
{
    constexpr int most_events_before_gap = 1024;
    auto event = is_encrypted(binlog) ? std::nullopt : first_event_of(binlog);
    for (int seen = 0; event && seen < most_events_before_gap; ++seen) {
        if (event->head.type == event_type::ignorable && event->head.server_id == 0) {
            return LogGap{event->at, event->end()};
        }
        event = event_at(binlog, event->end());
    }
    return std::nullopt;
}

Result<std::vector<std::uint64_t>>
transactions_of(const LogBytes& binlog, const ServerIdentity& server)
{
    std::vector<std::uint64_t> offsets;
    const auto read = for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        const auto is_own = event.head.is_gtid() ? is_written_by(binlog, event, server) : false;
        RETURN_IF_ERROR(is_own);
        if (*is_own) {
            offsets.push_back(event.at);
        }
        return {};
    });
    RETURN_IF_ERROR(read);
    return offsets;
}

Result<std::vector<LoggedStatement>> statements_since(const LogBytes& binlog, std::int64_t since)
{
    const bool has_checksum = has_checksums(binlog);
    constexpr auto of_transactions =
        std::to_array<std::string_view>({"BEGIN", "COMMIT", "ROLLBACK", "SAVEPOINT", "XA "});
    std::vector<LoggedStatement> found;
    RETURN_IF_ERROR(for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        if (event.head.type != event_type::query) {
            return {};
        }
        const auto ended_at = end_time_of_statement(event.head, event.bytes_in(binlog));
        const auto text = statement_at(binlog, event, has_checksum);
        if (ended_at >= since && std::ranges::none_of(of_transactions, [&](auto word) {
                return text.starts_with(word);
            })) {
            found.push_back({std::string(text), ended_at});
        }
        return {};
    }));
    return found;
}

Result<std::set<LoggedTable>> tables_without_xid(const LogBytes& binlog)
{
    const auto found = last_transactions(binlog);
    RETURN_IF_ERROR(found);
    std::set<LoggedTable> tables;
    for (const auto& transaction : found->last) {
        auto event = transaction.begin;
        for (std::size_t i = 0;
             transaction.last_type == event_type::query && i < transaction.events;
             ++i) {
            event = event_at(binlog, event.end()).value_or(event);
            if (event.head.type == event_type::table_map) {
                tables.insert(table_of_map(event.bytes_in(binlog)));
            }
        }
    }
    return tables;
}

Result<LoggedTimes> times_in(const LogBytes& binlog, std::int64_t now)
{
    LoggedTimes times;
    RETURN_IF_ERROR(for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        const auto time = event.head.time;
        if ((event.head.is_gtid() || event.head.type == event_type::query) && time != 0 &&
            time <= now) {
            times = {
                times.first == 0 ? time : std::min(times.first, time), std::max(times.last, time)};
        }
        return {};
    }));
    return times;
}

Result<std::set<LoggedTable>> tables_written_since(const LogBytes& binlog, std::int64_t since)
{
    std::set<LoggedTable> tables;
    bool has_begun = false; // an event has the time at which its statement began
    RETURN_IF_ERROR(for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        has_begun = has_begun || event.head.time >= since;
        if (has_begun && event.head.type == event_type::compressed_transaction) {
            return Error{Errc::unsupported, "the binary log has compressed transactions"};
        }
        if (has_begun && event.head.type == event_type::table_map) {
            tables.insert(table_of_map(event.bytes_in(binlog)));
        }
        return {};
    }));
    return tables;
}

Result<> for_each_xa(const LogBytes& binlog, const std::function<void(const LoggedXa&)>& take)
{
    const bool has_checksum = has_checksums(binlog);
    std::size_t begin = 0;
    std::optional<std::string> ended;
    return for_each_event(binlog, [&](const FileEvent& event) -> Result<> {
        const auto type = event.head.type;
        if (event.head.is_gtid() || type == event_type::anonymous_gtid) {
            begin = event.at;
        } else if (type == event_type::xa_prepare && ended) {
            // MySQL logs XA COMMIT ONE PHASE as such an event, with a flag in the first byte.
            const bool is_one_phase =
                event.bytes_in(binlog).substr(event_head_size).starts_with('\1');
            if (!is_one_phase) {
                take({LoggedXa::Verb::prepare, *ended, begin});
            }
        } else if (type == event_type::query) {
            const auto statement = statement_at(binlog, event, has_checksum);
            ended = xid_behind("XA END ", statement);
            if (const auto committed = xid_behind("XA COMMIT ", statement)) {
                take({LoggedXa::Verb::commit, *committed, begin});
            } else if (const auto undone = xid_behind("XA ROLLBACK ", statement)) {
                take({LoggedXa::Verb::roll_back, *undone, begin});
            }
        }
        return {};
    });
}

std::optional<std::pair<std::string, std::string>>
row_events_of_xa(const LogBytes& binlog, std::size_t offset)
{
    constexpr std::array<std::string_view, 3> without_changes{"XA START ", "XA END ", "SAVEPOINT "};
    const auto first = first_event_of(binlog);
    const auto begin = event_at(binlog, offset);
    if (!first || !begin) {
        return std::nullopt;
    }
    std::string rows;
    for (auto event = event_at(binlog, begin->end()); event;
         event = event_at(binlog, event->end())) {
        const auto type = event->head.type;
        if (type == event_type::xa_prepare) {
            return std::pair(std::string(first->bytes_in(binlog)), std::move(rows));
        }
        if (type == event_type::query) {
            const auto statement = statement_in(event->bytes_in(binlog));
            if (std::ranges::none_of(
                    without_changes, [&](auto words) { return statement.starts_with(words); })) {
                break;
            }
        } else if (type != event_type::annotate_rows && type != event_type::rows_query) {
            rows += event->bytes_in(binlog);
        }
    }
    return std::nullopt;
}

std::string mark_of_log(std::string_view beginning)
{
    // The first event begins with its time. MySQL's header of an encrypted file has a random key.
    const auto bytes =
        has_first_header(beginning) ? beginning.substr(log_magic.size(), 4) : beginning;
    return percent_encode(bytes, [](char /*letter*/) { return true; });
}

} // namespace mmm::model
