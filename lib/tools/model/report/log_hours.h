// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The last hours of a log, by the times with which its lines begin. Pure.
#pragma once

#include <cstdint>
#include <string_view>

namespace mmm::model {

/// In seconds.
struct LogSpan {
    std::int64_t now = 0; ///< since the epoch
    std::int64_t length = 0;
    std::int64_t utc_offset = 0; ///< of the host's local time
};

/// What follows the last line that is known to be too old, from the next line with a time on. Times
/// are those of Pacemaker and Corosync ("Dec 26 14:53:50") and of the servers ("2026-12-26
/// 14:53:50", "2026-12-26T14:53:50.123Z"). A log without any is kept whole.
std::string_view last_hours_of(std::string_view log, const LogSpan& span);

} // namespace mmm::model
