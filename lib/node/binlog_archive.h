// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps the end of the binary log of a former writer, so that no transaction is thrown away that an
// operator might still want.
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

/// The last file of the binary log, if the server that wrote it has crashed and has been the writer
/// here.
std::optional<std::string> crashed_log_file(const std::string& resource);

bool is_log_of_mysql(const std::string& file);

/// model::end_to_roll_back() of a file; nothing when nobody can say what the writer has.
std::optional<std::uintmax_t>
end_to_roll_back(const std::string& file, const std::optional<model::Transactions>& writers);

using model::CrashedLog;

/// Asks what the next writer has; nothing when nobody can say.
using WritersTransactions = std::function<std::optional<model::Transactions>()>;

/// Copies crashed_log_file() below /var/lib/mmm-ha/archive, if there is one; once, however often a
/// start is tried. The copy of a large log lacks model::needless_part(). Errors: no room, or what
/// the system says.
Result<std::optional<CrashedLog>>
keep_crashed_log(const std::string& resource, const WritersTransactions& writers);

/// The copy of which nobody has been told yet what crash recovery cut off.
std::optional<CrashedLog> untold_crashed_log(const std::string& resource);

/// The copy is still all there is: crash recovery has not got as far as the binary log, or could
/// not cut it off.
bool is_as_crashed(const CrashedLog& log);

/// The history has been told what crash recovery cut off.
void forget_crashed_log(const std::string& resource, const CrashedLog& log);

/// Removes old copies, but none while the host is quarantined or its crash recovery is not told.
void expire_copies(const std::string& resource);

/// The GTIDs of the transactions that the log has lost since. Errors: unsupported when it has lost
/// something and is encrypted, so that nobody can tell what that was.
Result<std::vector<std::string>> cut_off_since(const CrashedLog& log);

/// Cuts the log at that size: transactions behind it that are not committed are rolled back at the
/// next start of MySQL, which by itself commits all that the log has. Errors: what the system says.
Result<> cut_off(const CrashedLog& log, std::uintmax_t size);

/// The log has lost something that the server had committed.
bool lacks_committed(const CrashedLog& log, const model::Transactions& committed);

/// Gives it back to the log. Errors: what the system says.
Result<> put_back(const CrashedLog& log, const model::Transactions& committed);

/// Makes the log go on behind this file, whose server does not run. Errors: refused when there may
/// be transactions in later files, or what the system says.
Result<> go_on_behind(const CrashedLog& log);

/// Removes a copy that holds nothing that others lack.
void drop_copy(const CrashedLog& log);

/// Keeps the last files of the binary log as they are (hard links where possible); returns the
/// directory. A second call for the same end of the log adds nothing.
Result<std::string> keep_binlog_tail(const std::string& log_base);

} // namespace mmm::mysql
