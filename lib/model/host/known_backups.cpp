// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/known_backups.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <array>

namespace mmm::model {

void KnownBackups::hear_of(const KnownBackups& other, std::int64_t now)
{
    constexpr std::int64_t clocks_differ_by = 300;
    for (const auto time : {&KnownBackups::backed_up_at, &KnownBackups::restorable_until}) {
        if (other.*time <= now + clocks_differ_by) {
            this->*time = std::max(this->*time, other.*time);
        }
    }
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
        max_archive_age);
}

KnownBackups KnownBackups::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    const auto number = [&](std::string_view name) {
        return parse_number<std::int64_t>(field(fields, name)).value_or(0);
    };
    return {number("backup"), number("logs"), number("max_backup"), number("max_logs")};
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
