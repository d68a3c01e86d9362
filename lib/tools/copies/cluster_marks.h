// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What backups and restores keep in the cluster's configuration, as attributes of its nodes:
//     mmm-backups-RESOURCE    a random word that tells this cluster's backups from those of others;
//                             several with commas between them (split_marks.h)
//     mmm-backups-home-RESOURCE   the addresses of the hosts to which that word belongs
//     mmm-restored-RESOURCE   the last restore of the whole cluster (model::RestoreNote)
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/model/copies/archive_index.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::copies {

/// None before the first backup, and none that was copied with another cluster's machines. A
/// resource that was renamed has the marks of its former name.
std::vector<std::string> marks_of_cluster(const ThisHost& host);

/// The first of these, which is made when there is none; hosts that race get the same one. Records
/// the hosts' present addresses. Errors: those of the tools.
Result<std::string> own_mark(const ThisHost& host);

/// Stores the marks as the cluster's, unless it has all of them already. Errors: those of the
/// tools.
Result<> record_marks(const ThisHost& host, const std::vector<std::string>& marks);

/// The command by which an operator says that this cluster is the one with these marks.
std::string adoption_command(const ThisHost& host, const std::vector<std::string>& marks);

std::optional<model::RestoreNote> last_restore(const ThisHost& host);

Result<> note_restore(const ThisHost& host, const model::RestoreNote& note);

/// Before data goes back in time: raises each host's attribute "highest" to this number, and to
/// what the cluster knows, so that the next writer skips all GTIDs that are given up.
Result<> note_highest_billion(const ThisHost& host, std::uint64_t billion);

/// Which scheduled events run, as the text of a model::EventRecord. A replica's data does not tell.
std::string events_of_cluster(const ThisHost& host);

/// Puts such a text in the place of the masters' records, which are of a later time.
Result<> restore_events(const ThisHost& host, const std::string& events);

/// After all hosts have gone back to an earlier time, and before any server starts: what the
/// cluster remembers of its writers would keep each host from being promoted.
Result<> forget_writers(const ThisHost& host);

} // namespace mmm::copies
