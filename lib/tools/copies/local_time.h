// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Times as an operator types and reads them.
#pragma once

#include "lib/base/result.h"

#include <cstdint>
#include <string>

namespace mmm::copies {

/// "2026-12-18 05:30:00" in this host's time, of seconds since the epoch; with its offset from UTC
/// in the hour that a clock shows twice.
std::string local_time_text(std::int64_t seconds);

/// That text; also with "T" for the blank, and with "Z" or "+01:00" behind; or as
/// mariadb-binlog prints it. Errors: bad_parameter,
/// also for a time that this host's clock shows twice or never.
Result<std::int64_t> parse_local_time(const std::string& text);

} // namespace mmm::copies
