// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps a copy of the end of a former writer's binary log, so that no transaction is discarded that
// an operator might still want.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/notes/host_notes.h"
#include "lib/node/note_store.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Returns the last binlog file if the local server crashed after it was the writer.
std::optional<std::string> crashed_log_file(const std::string& resource);

/// True if the host was the writer, has followed nobody since, and still has its binary log. It is
/// then unknown whether the next writer has all its transactions.
bool has_log_of_last_term(const std::string& resource);

bool is_log_of_mysql(const std::string& file);

/// model::end_to_roll_back() for a file. Empty if the writer's GTID set is unknown.
std::optional<std::uintmax_t>
end_to_roll_back(const std::string& file, const std::optional<model::Transactions>& writers);

using model::CrashedLog;

/// Asks for the next writer's GTID set. Empty if that is unknown.
using WritersTransactions = std::function<std::optional<model::Transactions>()>;

/// Copies crashed_log_file(), if there is one, below /var/lib/mmm-ha/archive. Repeated start
/// attempts copy it only once. The copy of a large log omits model::needless_part(). Errors: no
/// disk space, or the system's error.
Result<std::optional<CrashedLog>>
keep_crashed_log(const std::string& resource, const WritersTransactions& writers);

/// Returns the copy for which it is not reported yet what crash recovery truncated.
std::optional<CrashedLog> untold_crashed_log(const std::string& resource);

/// True if the log is still as it was copied: crash recovery has not reached the binary log, or
/// could not truncate it.
bool is_as_crashed(const CrashedLog& log);

/// Call this once the history records what crash recovery truncated.
void forget_crashed_log(const std::string& resource, const CrashedLog& log);

/// Removes old copies, except while the host is quarantined or its crash recovery is not reported
/// yet.
void expire_copies(const std::string& resource);

/// Returns the GTIDs of the transactions that the log has lost since it was copied. Errors:
/// unsupported if the log has lost something and is encrypted, so that the GTIDs cannot be read.
Result<std::vector<std::string>> cut_off_since(const CrashedLog& log);

/// Truncates the log to `size`, so that MySQL rolls back the uncommitted transactions after that
/// point at its next start. Otherwise MySQL commits everything in the log. `owner`, here and below,
/// is the server's account. Errors: those of change_end().
Result<> cut_off(const CrashedLog& log, std::uintmax_t size, const std::string& owner);

/// True if the log has lost a transaction that the server had committed.
bool lacks_committed(const CrashedLog& log, const model::Transactions& committed);

/// Appends those committed transactions to the log again. Errors: the system's.
Result<>
put_back(const CrashedLog& log, const model::Transactions& committed, const std::string& owner);

/// Removes the binlog files after this one, so that the log continues from it. The server must be
/// stopped. Errors: refused if a later file may have transactions, or the system's error.
Result<>
go_on_behind(const CrashedLog& log, const std::string& named_index, const std::string& owner);

/// Removes a copy that holds nothing that other hosts lack.
void drop_copy(const CrashedLog& log);

/// Keeps the last binlog files as they are, by hard links where possible. Returns the directory. A
/// second call for the same end of the log adds nothing. With `last`, the files up to that one.
Result<std::string> keep_binlog_tail(const std::string& log_base, const std::string& last = {});

} // namespace mmm::mysql
