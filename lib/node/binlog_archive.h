// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps the end of the binary log of a former writer, so that no transaction is thrown away that an
// operator might still want.
#pragma once

#include "lib/base/result.h"
#include "lib/db/server.h"
#include "lib/model/writer/writer_record.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::mysql {

/// Notes, on a host that has just become the writer by that move, where its binary log is, for a
/// time when its server does not run. Outlasts a reboot. A server that cannot roll back at its
/// crash recovery has nothing that would have to be kept from it. `has_left_out`: the numbers of
/// lost transactions, for has_unused_gap().
void remember_writing(
    const std::string& resource,
    const std::string& datadir,
    const db::BinaryLog& log,
    const model::WriterRecord& record,
    bool has_left_out);

/// The number of the last move that made this host the writer; 0 for none. Known here before it is
/// in the cluster's configuration.
std::uint64_t last_own_move(const std::string& resource);

/// All that there is to tell of that move; nothing when a version before this one made it.
std::optional<model::WriterRecord> last_own_record(const std::string& resource);

/// This host has followed nobody since it was the writer, so that it has acknowledged nothing.
bool was_writer_last(const std::string& resource);

/// Of a host that was the writer last and leaves: the promotion that the cluster told of after it
/// (AgentState::told_promotion). Outlasts a reboot, which the cluster's record of that move may not
/// precede.
void note_successor(const std::string& resource, const std::string& promotion);
std::string noted_successor(const std::string& resource);

/// This host has followed nobody since it was the writer of a cluster with GTID, and did not sync
/// each commit then.
bool wrote_unsynced(const std::string& resource);

/// Whether the data in the directory has all that this host wrote since that move, its last one:
/// every commit was synced, none was rolled back, and the files are still the same ones, not a copy
/// of some earlier time.
bool has_all_written_since(
    const std::string& resource, const std::string& datadir, std::uint64_t move);

/// The move since which this host was the writer last, when nothing of what it wrote from then on
/// got lost: the data has it all, or crash recovery took back only what other hosts have. Else 0.
std::uint64_t move_without_loss(const std::string& resource, const std::string& datadir);

/// Crash recovery has taken back nothing that other hosts lack: replication is to bring it again.
void note_harmless_recovery(const std::string& resource, const model::Transactions& taken_back);

/// That has not come again yet, so a promotion must not give its numbers either.
bool lacks_taken_back(const std::string& resource, const model::Transactions& executed);

/// This host lacks transactions that it wrote itself, and that others may have: the next promotion
/// must not give their numbers again. That promotion ends it (remember_writing()).
void note_lost_own(const std::string& resource);
bool has_lost_own(const std::string& resource);

/// The last promotion here left out the numbers of lost transactions, and nothing was written
/// since: a server that is restarted then has forgotten the gap.
bool has_unused_gap(const std::string& resource, const model::Transactions& executed);

/// Before crash recovery takes commits back: has_all_written_since() is false from then on. Errors:
/// what the system says.
Result<> forget_whole_data(const std::string& resource);

/// Before this host follows another writer, which may write more than this one had: the same, and
/// after a crash there is nothing of its own to roll back; what a replica has in its log came from
/// the writer. Errors: what the system says.
Result<> forget_writing(const std::string& resource);

/// The last file of the binary log, if the server that wrote it has crashed and has been the writer
/// here.
std::optional<std::string> crashed_log_file(const std::string& resource);

bool is_log_of_mysql(const std::string& file);

/// db::end_to_roll_back() of a file; nothing when nobody can say what the writer has.
std::optional<std::uintmax_t>
end_to_roll_back(const std::string& file, const std::optional<model::Transactions>& writers);

/// A copy of the last file of a binary log as a crashed server left it.
struct CrashedLog {
    std::string original;
    std::string copy;
};

/// Copies crashed_log_file() below /var/lib/mmm-ha/archive, if there is one; once, however often a
/// start is tried. Errors: no room, or what the system says.
Result<std::optional<CrashedLog>> keep_crashed_log(const std::string& resource);

/// The copy of which nobody has been told yet what crash recovery cut off.
std::optional<CrashedLog> untold_crashed_log(const std::string& resource);

/// The copy is still all there is: crash recovery has not got as far as the binary log, or could
/// not cut it off.
bool is_as_crashed(const CrashedLog& log);

/// Everybody has.
void forget_crashed_log(const std::string& resource);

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
Result<> go_on_behind(const CrashedLog& log, std::uint32_t server_id);

/// Removes a copy that holds nothing that others lack.
void drop_copy(const CrashedLog& log);

/// Keeps the last files of the binary log as they are (hard links where possible); returns the
/// directory. A second call for the same end of the log adds nothing.
Result<std::string> keep_binlog_tail(const std::string& log_base);

} // namespace mmm::mysql
