// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/known_backups.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

bool is_overdue(std::int64_t last_success, std::int64_t since, std::int64_t limit, std::int64_t now)
{
    const auto start = last_success > 0 ? last_success : since;
    return start > 0 && limit > 0 && now - start > limit;
}

} // namespace

void KnownBackups::hear_of(const KnownBackups& other, std::int64_t now)
{
    constexpr std::int64_t clocks_differ_by = 300;
    for (const auto time : {&KnownBackups::backed_up_at, &KnownBackups::restorable_until}) {
        if (other.*time <= now + clocks_differ_by) {
            this->*time = std::max(this->*time, other.*time);
        }
    }
}

void KnownBackups::take_earlier_setup(const KnownBackups& other)
{
    for (const auto since : {&KnownBackups::backups_since, &KnownBackups::archiving_since}) {
        if (this->*since == 0 || (other.*since > 0 && other.*since < this->*since)) {
            this->*since = other.*since;
        }
    }
}

bool KnownBackups::is_backup_late(std::int64_t now) const
{
    return is_overdue(backed_up_at, backups_since, max_backup_age, now);
}

bool KnownBackups::is_archive_late(std::int64_t now) const
{
    return is_overdue(restorable_until, archiving_since, max_archive_age, now);
}

std::string KnownBackups::to_text() const
{
    return cat(
        "backup=",
        backed_up_at,
        ";logs=",
        restorable_until,
        ";max_backup=",
        max_backup_age,
        ";max_logs=",
        max_archive_age,
        ";backup_since=",
        backups_since,
        ";logs_since=",
        archiving_since);
}

KnownBackups KnownBackups::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    const auto number = [&](std::string_view name) {
        return parse_number<std::int64_t>(field(fields, name)).value_or(0);
    };
    return {
        number("backup"),
        number("logs"),
        number("max_backup"),
        number("max_logs"),
        number("backup_since"),
        number("logs_since")};
}

std::int64_t parse_age_limit(std::string_view text)
{
    constexpr std::array<std::int64_t, 3> seconds{60, 3600, 86400};
    const auto unit = text.empty() ? std::string::npos : std::string_view("mhd").find(text.back());
    const auto number = parse_number<std::uint16_t>(trim(text.substr(0, text.size() - 1)));
    if (text == "0") {
        return 0;
    }
    return unit == std::string::npos || !number ? -1 : *number * seconds.at(unit);
}

} // namespace mmm::model
