// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Questions about one file of a binary log, for a server that does not run. Pure: works on the
// bytes.
//
// A crash may leave half an event at the end of a file; that torn end is passed over. Any other
// unreadable event is an error.
#pragma once

#include "lib/base/result.h"
#include "lib/model/gtid/transactions.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::model {

/// The bytes of a file, which may be too many to have in memory at once.
class LogBytes : public std::string_view {
public:
    /// Called with each offset at which an event is about to be read.
    using Reading = std::function<void(std::size_t)>;

    // NOLINTNEXTLINE(google-explicit-constructor): a text in memory is all of its bytes
    LogBytes(std::string_view bytes, Reading reading = {})
        : std::string_view(bytes)
        , reading_(std::move(reading))
    {
    }

    // NOLINTNEXTLINE(google-explicit-constructor): as above
    LogBytes(const std::string& bytes)
        : std::string_view(bytes)
    {
    }

    void reads_at(std::size_t offset) const
    {
        if (reading_) {
            reading_(offset);
        }
    }

private:
    Reading reading_;
};

/// A range of whole transactions that begins with the file's first transaction.
struct LogGap {
    std::size_t begin = 0;
    std::size_t end = 0;

    bool operator==(const LogGap&) const = default;
};

/// The copy of a crashed log keeps at least this many bytes of the log's end.
constexpr std::size_t least_kept_end = 4U << 20U;

/// The part that the copy of a crashed log can leave out. It ends before the last least_kept_end
/// bytes, and before the first recent transaction that a server with `theirs` lacks. Empty if there
/// is no such part, or the file is unreadable.
std::optional<LogGap> needless_part(const LogBytes& binlog, const Transactions& theirs);

/// The header of an event that fills the gap in the copy, and that all readers here skip.
std::string filler_of(const LogGap& gap);

/// Finds the gap that filler_of() has filled.
std::optional<LogGap> gap_in(const LogBytes& binlog);

/// True if the server has not closed the file: the server runs, or has crashed.
bool is_in_use(std::string_view binlog);

/// True if the server has closed the file. False for an unreadable file.
bool was_closed(std::string_view binlog);

/// True if the file ends with the event that this server writes at a clean shutdown. False for an
/// encrypted file. Crash recovery closes a file too, but does not add that event.
bool ends_with_shutdown(std::string_view binlog, std::uint32_t server_id);

/// True if the file ends with the event by which the server has gone on to the file `next`.
bool ends_with_rotation(std::string_view binlog, std::string_view next);

/// True for MariaDB's encrypt_binlog: only the first two events can be read.
bool is_encrypted(const LogBytes& binlog);

/// True if MySQL wrote the file, not MariaDB.
bool is_of_mysql(const LogBytes& binlog);

/// The GTIDs of the transactions that begin at or behind `offset`, in the file's order. Errors:
/// unsupported for an encrypted file; malformed_input.
Result<std::vector<std::string>> transactions_from(const LogBytes& binlog, std::size_t offset);

/// The GTID of the file's last transaction; empty if the file has none. Errors: as above.
Result<Transactions> last_transaction(const LogBytes& binlog);

/// For a crashed MySQL: the offset at which to cut the file, so that crash recovery rolls back the
/// last transactions that a server with `theirs` lacks. Empty if there are none, if the file is
/// unreadable, or if recovery would not roll all of them back: it rolls back InnoDB transactions,
/// not DDL. DDL that was replicated from another server may stay, because no client waited for it
/// here. So may FLUSH and the like, which quarantine no host.
std::optional<std::size_t> end_to_roll_back(const LogBytes& binlog, const Transactions& theirs);

/// The offsets of the transactions that `server` wrote, in the file's order; on MariaDB only those
/// that it wrote while read-only (closed_domain.h). A MySQL server whose server_id is unknown (0)
/// is found by its UUID. Errors: those of transactions_from().
Result<std::vector<std::uint64_t>>
transactions_of(const LogBytes& binlog, const ServerIdentity& server);

struct LoggedStatement {
    std::string text;
    std::int64_t ended_at = 0; ///< seconds since the epoch
};

/// The statements that have ended at or after `since`, without those that only begin or end a
/// transaction. Errors: those of transactions_from().
Result<std::vector<LoggedStatement>> statements_since(const LogBytes& binlog, std::int64_t since);

struct LoggedTable {
    std::string schema;
    std::string name;

    auto operator<=>(const LoggedTable&) const = default;
};

/// The tables whose rows the last transactions have changed without a two-phase commit, so that
/// crash recovery does not compare them with the log. MariaDB commits to InnoDB in this way when
/// the transaction has also read or written an Aria table. Errors: those of transactions_from().
Result<std::set<LoggedTable>> tables_without_xid(const LogBytes& binlog);

/// In seconds since the epoch; 0 if there is no such event.
struct LoggedTimes {
    std::int64_t first = 0;
    std::int64_t last = 0;
};

/// The earliest and the latest time of the transactions. SET TIMESTAMP can give them any time, so
/// those after `now` are left out. Errors: those of transactions_from().
Result<LoggedTimes> times_in(const LogBytes& binlog, std::int64_t now);

/// The tables whose rows were changed from the first event of the time `since` on. Errors: those of
/// transactions_from(); unsupported for a compressed transaction.
Result<std::set<LoggedTable>> tables_written_since(const LogBytes& binlog, std::int64_t since);

/// A statement of a two-phase commit.
struct LoggedXa {
    enum class Verb { prepare, commit, roll_back };

    Verb verb = Verb::prepare;
    std::string xid;    ///< "X'61',X'',1"
    std::size_t at = 0; ///< the offset of its transaction
};

/// Calls `take` with each of them, in the file's order. Errors: those of transactions_from().
Result<> for_each_xa(const LogBytes& binlog, const std::function<void(const LoggedXa&)>& take);

/// What the statement BINLOG needs to make the changes of the XA transaction at this offset: the
/// file's first event, and the row events. Empty if the transaction has logged statements.
std::optional<std::pair<std::string, std::string>>
row_events_of_xa(const LogBytes& binlog, std::size_t offset);

/// Tells a file from a later one with the same name, by its first bytes. Empty if there are none.
std::string mark_of_log(std::string_view beginning);

} // namespace mmm::model
