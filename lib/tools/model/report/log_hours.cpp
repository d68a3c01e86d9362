// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/report/log_hours.h"

#include "lib/base/text.h"

#include <chrono>

namespace mmm::model {

namespace {

constexpr std::int64_t seconds_of_a_day = 86400;

std::int64_t midnight_of(int year, unsigned month, unsigned day)
{
    const auto date = std::chrono::year(year) / std::chrono::month(month) / std::chrono::day(day);
    return std::chrono::sys_days(date).time_since_epoch().count() * seconds_of_a_day;
}

/// Seconds since the epoch.
std::optional<std::int64_t> moment_of_line(std::string_view line, const LogSpan& span)
{
    constexpr std::string_view months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    constexpr std::size_t enough = 28;
    const auto words = split(line.substr(0, enough), " -:T.");
    const auto number = [&](std::size_t index) {
        return index < words.size() ? parse_number<std::uint16_t>(words[index]) : std::nullopt;
    };
    const auto month = words.empty() || words[0].size() != 3 ? months.npos : months.find(words[0]);
    const bool has_year = month == months.npos;
    const std::size_t day = has_year ? 2 : 1;
    if (!number(day) || !number(day + 1) || !number(day + 2) || !number(day + 3) ||
        (has_year && (!number(0) || !number(1)))) {
        return std::nullopt;
    }
    const auto clock = *number(day + 1) * 3600 + *number(day + 2) * 60 + *number(day + 3);
    if (has_year) {
        const bool is_utc = line.substr(0, line.find(' ')).ends_with('Z');
        return midnight_of(*number(0), *number(1), *number(day)) + clock -
               (is_utc ? 0 : span.utc_offset);
    }
    const std::chrono::year_month_day tomorrow{
        std::chrono::sys_days(std::chrono::days(span.now / seconds_of_a_day + 1))};
    const auto in_year = [&](int year) {
        return midnight_of(year, static_cast<unsigned>(month / 3 + 1), *number(day)) + clock -
               span.utc_offset;
    };
    const auto year = static_cast<int>(tomorrow.year());
    return in_year(in_year(year) > span.now + seconds_of_a_day ? year - 1 : year);
}

} // namespace

std::string_view last_hours_of(std::string_view log, const LogSpan& span)
{
    bool has_old = false;
    for (auto rest = log; !rest.empty();) {
        const auto end = std::min(rest.find('\n'), rest.size() - 1) + 1;
        if (const auto moment = moment_of_line(rest.substr(0, end), span)) {
            if (*moment >= span.now - span.length) {
                return has_old ? rest : log;
            }
            has_old = true;
        }
        rest.remove_prefix(end);
    }
    return has_old ? std::string_view() : log;
}

} // namespace mmm::model
