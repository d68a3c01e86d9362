// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A binary log as a file, for a server that does not run. Pure: works on the bytes.
// Layout: MariaDB Knowledge Base, "Binlog event header", "GTID_EVENT", "Format description event".
#pragma once

#include "lib/model/gtid/transactions.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mmm::db {

/// The bytes of a file, which may be too many to have in memory at once.
class LogBytes : public std::string_view {
public:
    /// Is told each offset at which an event is about to be read.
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

/// Whole transactions of a file, from its first one on.
struct LogGap {
    std::size_t begin = 0;
    std::size_t end = 0;

    bool operator==(const LogGap&) const = default;
};

/// A copy of a crashed log has at least so many bytes of its end.
constexpr std::size_t least_kept_end = 4U << 20U;

/// What a copy of a crashed log can do without: the transactions before the end that is kept in
/// any case, and before the first of the last ones that a server with `theirs` lacks. Nothing when
/// there are none, or the file does not tell.
std::optional<LogGap> needless_part(const LogBytes& binlog, const model::Transactions& theirs);

/// The head of an event that stands for the gap, and that all readers here pass over.
std::string filler_of(const LogGap& gap);

/// The gap for which such an event stands in the file.
std::optional<LogGap> gap_in(const LogBytes& binlog);

/// The server that wrote the file has not closed it: it runs, or has crashed.
bool is_in_use(std::string_view binlog);

/// The server that wrote the file has closed it. False as well for a file that does not tell.
bool was_closed(std::string_view binlog);

/// Only its first event can be read: the second one says that the rest is encrypted
/// (encrypt_binlog of MariaDB).
bool is_encrypted(const LogBytes& binlog);

/// MySQL wrote it, not MariaDB.
bool is_of_mysql(const LogBytes& binlog);

/// The GTIDs of the transactions that begin at or behind an offset of the file, in their order.
/// What is torn or unreadable ends the list, and so does a transaction of MySQL with a tag.
std::vector<std::string> transactions_from(const LogBytes& binlog, std::size_t offset);

/// The GTID of the file's last transaction; empty when the file has none, or does not tell.
std::string last_transaction(const LogBytes& binlog);

/// Of a crashed MySQL: where the transactions at the end of the file begin that a server with
/// `theirs` lacks. Nothing when there are none, or when crash recovery would not roll them all back
/// if the file ended there: it does so with transactions of InnoDB, not with definitions. What this
/// server has fetched from another stays: nobody waited here for that. So does maintenance,
/// which sets no host apart.
std::optional<std::size_t>
end_to_roll_back(const LogBytes& binlog, const model::Transactions& theirs);

/// The offsets at which the transactions begin that this server wrote, in their order; on MariaDB
/// those of its closed domain (closed_domain.h). A server of MySQL whose server_id is not known (0)
/// is found by its UUID. Nothing when the file does not tell.
std::optional<std::vector<std::uint64_t>>
transactions_of(const LogBytes& binlog, const model::ServerIdentity& server);

} // namespace mmm::db
