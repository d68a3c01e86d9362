// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A copy of a server's data, from the running server to a directory that another server can start
// on. On the source: observe_source(), choose_way(), take_copy(). Where the copy goes:
// unpack_copy(), prepare_copy(), then finish_copy.h and data_places.h.
//
//     auto source = observe_source(server, "slave1", deadline);
//     auto choice = choose_way(server, *source, deadline);
//     take_copy(server, choice->way, pipe, stopped);         // on slave1
//
//     unpack_copy(server, choice->way, pipe, directory, stopped);   // on the other host
//     prepare_copy(server, choice->way, directory, stopped);
//     auto position = finish_copy(server, choice->way, directory, {}, stopped);
//     exchange_data(*places_of(server));                            // its server is stopped
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/copy_position.h"
#include "lib/tools/model/copies/copy_way.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::copies {

/// What the running server says of itself.
Result<model::ServerFacts> read_local_facts(const LocalServer& server, Deadline deadline);

/// What the choice of a way goes by, asked of the local server and its host. `host` is the name
/// for messages. Errors: those of the connection, and of the directory.
Result<model::CopySource>
observe_source(const LocalServer& server, const std::string& host, Deadline deadline);

using AskSource = std::function<Result<db::Rows>(const std::string& statement)>;

/// The same by another account, for a server that the agent cannot log in to yet.
Result<model::CopySource> observe_source(
    const LocalServer& server,
    const std::string& host,
    const model::ServerFacts& facts,
    const AskSource& ask,
    bool sees_all_tables);

/// The way that costs the server least, once it is sure that it can go it. Errors: those of
/// model::choose_copy_way(); missing_software or access_denied, with the statement that an operator
/// has to type.
Result<model::CopyChoice>
choose_way(const LocalServer& server, const model::CopySource& source, Deadline deadline);

/// Bytes of data in a directory: without binary and relay logs, and what else a copy leaves out.
/// `counts` may choose among the files by their names.
std::uint64_t data_bytes(const std::string& directory, bool (*counts)(std::string_view) = nullptr);

/// What a backup wants besides.
struct TakeOptions {
    /// Only what has changed since a copy with this log sequence number (CopyNotes::lsn). Only
    /// mariadb-backup and xtrabackup can do that.
    std::string after_lsn = {};
    /// A directory for what the tool says of the copy, for read_notes().
    std::string notes = {};
    /// Bytes a second for the copy that MySQL's CLONE makes before the stream begins; 0: no limit.
    std::uint64_t limit_rate = 0;
};

/// Writes a copy of the local server's data to a file, a pipe as a rule: one stream, which only
/// unpack_copy() reads. A reader that is slow slows it down, and the server does not wait for it
/// but for a moment at the end. Needs a running server, with CopyWay::files a stopped one.
/// mysql_clone needs room for the data beside it: the server itself writes the copy there, and it
/// is checked before it is sent. Errors: tool_failed with what the tool said; conflict if DDL has
/// spoilt the copy, so that another try may succeed.
Result<> take_copy(
    const LocalServer& server,
    model::CopyWay way,
    int output,
    const Stopped& stopped,
    const TakeOptions& options = {});

struct CopyNotes {
    model::CopyPosition position;
    std::string lsn; ///< of an incremental copy that builds on this one; may be empty
};

/// Of a copy that was taken with TakeOptions::notes.
Result<CopyNotes> read_notes(const std::string& directory);

/// Reads the stream into a directory, which is made for the server's account. That the stream was
/// whole is the word of whoever wrote it: the end of a file says nothing.
Result<> unpack_copy(
    const LocalServer& server,
    model::CopyWay way,
    int input,
    const std::string& directory,
    const Stopped& stopped);

/// Makes of what was unpacked data that a server can start on. Again does no harm. `increments`
/// name directories in it with unpacked incremental copies, oldest first.
Result<> prepare_copy(
    const LocalServer& server,
    model::CopyWay way,
    const std::string& directory,
    const Stopped& stopped,
    const std::vector<std::string>& increments = {});

/// Up to where a copy has the data, as it says itself: one by mariadb-backup or xtrabackup, or one
/// of take_copy(). Errors: malformed_input when it does not say so.
Result<model::CopyPosition> read_copy_position(const std::string& directory);

/// Has read_copy_position() say this from now on.
Result<> note_position(const std::string& directory, const model::CopyPosition& position);

} // namespace mmm::copies
