// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How fresh the backups are, as one host knows it. Plain values.
#pragma once

#include <cstdint>
#include <optional>

namespace mmm::model {

/// Seconds since the epoch. Nothing where this host has had no part; 0 for "never".
struct BackupTimes {
    std::optional<std::int64_t> backed_up_at;
    std::optional<std::int64_t> verified_at;
    std::optional<std::int64_t> restorable_until;
    /// When this host last made sure that the archive leads on from a backup.
    std::optional<std::int64_t> chain_checked_at;
    /// When "mmm_backup --archive-logs" first ran on this host, with or without success.
    std::optional<std::int64_t> archiving_since;
};

} // namespace mmm::model
