// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the position of each log event in the binlog of the server that it came from. Pure.
#pragma once

#include "lib/model/server/server_activity.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

/// A contiguous part of a log, in order.
struct LogExcerpt {
    LogKind kind = LogKind::binary;
    /// The server whose log this is. In a relay log, events with this id belong to the relay log
    /// file and did not come from the source.
    std::uint32_t server_id = 0;
    std::vector<LogEvent> events;
    /// The position of the next event in this log: binlog_place of a read-only server, or
    /// Relay_Log_File and Relay_Log_Pos of a server that has applied everything. Without it, a hole
    /// before the last event of a relay log cannot be detected, and none is assumed.
    LogPlace end;
    /// For a relay log: the position in the source's binlog that corresponds to `end`
    /// (Relay_Master_Log_File, Exec_Master_Log_Pos). Supplies the source's file name if no event
    /// does, as after FLUSH LOGS.
    LogPlace source_end;
    /// The position between two transactions at which reading began, if any. For a relay log it
    /// refers to the source's binlog. The first event may be at the start of the next file.
    LogPlace begin;
};

struct PlacedEvent {
    LogEvent event;
    /// For a relay log, positions in the source's binlog. A Rotate ends at the start of the next
    /// file.
    LogPlace begin;
    LogPlace end;
    std::uint64_t size = 0; ///< bytes
    /// Why events may be missing before this one; empty if it directly follows its predecessor.
    std::string gap;
    /// True if a new file starts before this event and the old file has no closing event: the
    /// server was killed.
    bool after_crash = false;
};

/// Leaves out the relay log file's own events, and the artificial events that a source sends. An
/// artificial Rotate is kept, with length 0, because it shows where the log continues.
std::vector<PlacedEvent> place_events(const LogExcerpt& excerpt);

/// Returns "binlog.000007" for "binlog.000008".
std::string log_file_before(const std::string& file);

} // namespace mmm::model
