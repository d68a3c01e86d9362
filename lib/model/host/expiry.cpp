// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/expiry.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <chrono>

namespace mmm::model {

namespace {

constexpr std::string_view password_prefix = "password:";
constexpr std::string_view certificate_prefix = "certificate:";
constexpr std::chrono::seconds warning_time = std::chrono::days{14};

/// "2027-01-05", in UTC.
std::string day_of(std::int64_t time)
{
    const std::chrono::year_month_day day{std::chrono::floor<std::chrono::days>(
        std::chrono::sys_seconds(std::chrono::seconds(time)))};
    const auto two_digits = [](unsigned number) { return cat(number < 10 ? "0" : "", number); };
    return cat(
        int(day.year()),
        "-",
        two_digits(unsigned(day.month())),
        "-",
        two_digits(unsigned(day.day())));
}

} // namespace

std::string encode_expiries(const std::vector<Expiry>& expiries)
{
    std::vector<std::string> parts;
    parts.reserve(expiries.size());
    for (const auto& expiry : expiries) {
        parts.push_back(
            cat(expiry.is_password ? password_prefix : certificate_prefix,
                encode_field(expiry.name),
                "=",
                expiry.at));
    }
    return join(parts, ";");
}

std::vector<Expiry> parse_expiries(std::string_view text)
{
    std::vector<Expiry> expiries;
    for (const auto& [name, value] : fields_in(text)) {
        const bool is_password = name.starts_with(password_prefix);
        const auto at = parse_number<std::int64_t>(value);
        if (at && (is_password || name.starts_with(certificate_prefix))) {
            expiries.push_back({is_password, decode_field(name.substr(name.find(':') + 1)), *at});
        }
    }
    return expiries;
}

std::optional<std::int64_t> parse_certificate_time(std::string_view text)
{
    constexpr std::string_view months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const auto words = split(text, " :\n");
    if (words.size() != 7 || words[0].size() != 3 || !months.contains(words[0])) {
        return std::nullopt;
    }
    std::vector<int> numbers; // day, hour, minute, second, year
    for (std::size_t i = 1; i < 6; ++i) {
        const auto number = parse_number<std::uint16_t>(words[i]);
        if (!number) {
            return std::nullopt;
        }
        numbers.push_back(*number);
    }
    const auto month = static_cast<int>(months.find(words[0]) / 3 + 1);
    const auto day = std::chrono::year(numbers[4]) / month / numbers[0];
    if (!day.ok()) {
        return std::nullopt;
    }
    const std::chrono::seconds time =
        std::chrono::sys_days(day).time_since_epoch() + std::chrono::hours(numbers[1]) +
        std::chrono::minutes(numbers[2]) + std::chrono::seconds(numbers[3]);
    return time.count();
}

std::vector<Doubt> doubts_of_expiries(const std::vector<Expiry>& expiries, std::int64_t now)
{
    std::vector<Doubt> doubts;
    for (const auto& expiry : expiries) {
        if (expiry.at > now + warning_time.count()) {
            continue;
        }
        const auto when =
            expiry.at > now ? cat(" expires on ", day_of(expiry.at)) : std::string(" has expired");
        const auto certificate = expiry.name == "server" ? "the server's TLS certificate"
                                                         : cat("the TLS certificate ", expiry.name);
        doubts.push_back(
            {Trouble::expiry,
             cat(expiry.is_password ? cat("the password of ", expiry.name) : certificate, when),
             expiry.is_password
                 ? "change the password (for the agent's or the replication account: edit "
                   "cluster.conf, then run \"mmm_config host\" on each host)"
                 : "renew the certificate"});
    }
    return doubts;
}

} // namespace mmm::model
