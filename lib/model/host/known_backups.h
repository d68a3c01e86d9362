// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How fresh the cluster's backups are. Each host passes on the newest times that it has heard of,
// so that they outlast the host that took the backup. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace mmm::model {

/// Times are seconds since the epoch, and 0 for none.
struct KnownBackups {
    std::int64_t backed_up_at = 0;
    std::int64_t restorable_until = 0;
    /// The seconds after which each is too old, by this host's backup.cnf; 0 for no limit.
    std::int64_t max_backup_age = 0;
    std::int64_t max_archive_age = 0;
    /// Since when this host has been set up for each. Until the first success, the age counts from
    /// here.
    std::int64_t backups_since = 0;
    std::int64_t archiving_since = 0;

    /// Takes the later times. One from a clock that is far ahead would stay for ever.
    void hear_of(const KnownBackups& other, std::int64_t now);

    /// Takes the earlier of the times since which backups and archiving have been set up.
    void take_earlier_setup(const KnownBackups& other);

    [[nodiscard]] bool is_backup_late(std::int64_t now) const;
    [[nodiscard]] bool is_archive_late(std::int64_t now) const;

    [[nodiscard]] std::string to_text() const;
    static KnownBackups parse(std::string_view text);
    bool operator==(const KnownBackups&) const = default;
};

/// A limit of backup.cnf in seconds, of "26h", "8d", "5m" or "0". Negative for any other text.
std::int64_t parse_age_limit(std::string_view text);

} // namespace mmm::model
