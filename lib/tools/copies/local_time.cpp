// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/local_time.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <array>
#include <ctime>
#include <set>

namespace mmm::copies {

namespace {

constexpr auto time_form = "%Y-%m-%d %H:%M:%S";

std::string formatted(const std::tm& parts, bool with_offset = false)
{
    std::array<char, 64> text{};
    const auto size = with_offset ? std::strftime(text.data(), text.size(), "%F %T%z", &parts)
                                  : std::strftime(text.data(), text.size(), "%F %T", &parts);
    return {text.data(), size};
}

std::tm local_parts(std::time_t seconds)
{
    std::tm parts{};
    ::tzset();
    ::localtime_r(&seconds, &parts);
    return parts;
}

/// The moments at which this host's clock shows that.
std::set<std::int64_t> moments_of(const std::tm& shown)
{
    std::set<std::int64_t> moments;
    for (const int is_summer : {0, 1}) {
        auto parts = shown;
        parts.tm_isdst = is_summer;
        const auto seconds = std::mktime(&parts);
        if (formatted(local_parts(seconds)) == formatted(shown)) {
            moments.insert(seconds);
        }
    }
    return moments;
}

} // namespace

std::string local_time_text(std::int64_t seconds)
{
    const auto parts = local_parts(seconds);
    return formatted(parts, moments_of(parts).size() > 1);
}

Result<std::int64_t> parse_local_time(const std::string& text)
{
    constexpr std::size_t blank_at = 10;
    std::string plain(trim(text, " \t\r\n#"));
    if (plain.size() > blank_at && plain[blank_at] == 'T') {
        plain[blank_at] = ' ';
    }
    std::tm parts{};
    std::tm zone{};
    // mariadb-binlog and mysqlbinlog print "#261218  5:29:00".
    const bool is_of_binlog = plain.find_first_not_of("0123456789") == 6;
    const auto* end = ::strptime(plain.c_str(), is_of_binlog ? "%y%m%d %T" : time_form, &parts);
    const bool has_zone = end != nullptr && *end != '\0';
    end = has_zone ? ::strptime(end, " %z", &zone) : end;
    auto in_utc = parts;
    const auto seconds = ::timegm(&in_utc);
    if (end == nullptr || *end != '\0' || formatted(in_utc) != formatted(parts)) {
        return Error{
            Errc::bad_parameter,
            cat("\"", text, R"(" is not a valid time; example: "2026-12-18 05:30:00")")};
    }
    const auto moments =
        has_zone ? std::set<std::int64_t>{seconds - zone.tm_gmtoff} : moments_of(parts);
    if (moments.size() != 1) {
        return Error{
            Errc::bad_parameter,
            cat("the local time \"",
                text,
                moments.empty() ? "\" does not exist in this host's time zone"
                                : "\" occurs twice in this host's time zone",
                "; add the offset from UTC, like +01:00")};
    }
    return *moments.begin();
}

} // namespace mmm::copies
