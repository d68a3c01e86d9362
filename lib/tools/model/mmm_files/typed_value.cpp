// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/typed_value.h"

#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"

#include <algorithm>
#include <map>

namespace mmm::model {

namespace {

constexpr std::int64_t second_ms = 1000;

Result<TypedValue> read_time(const MmmDirective& row, std::string_view text)
{
    const std::map<std::string, std::int64_t, std::less<>> units{
        {"ms", 1},
        {"s", second_ms},
        {"sec", second_ms},
        {"m", 60000},
        {"min", 60000},
        {"h", 3600000}};
    const auto digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto number = parse_number<std::int32_t>(text.substr(0, digits));
    const auto unit = units.find(to_lower(trim(text.substr(digits))));
    const bool counts_seconds = row.unit == MmmUnit::seconds;
    if (number && unit != units.end()) {
        const auto time_ms = *number * unit->second;
        if (counts_seconds && time_ms % second_ms != 0) {
            return Error{Errc::bad_parameter, "must be whole seconds"};
        }
        return TypedValue{cat(counts_seconds ? time_ms / second_ms : time_ms)};
    }
    // MMM's own directives have always been seconds, and some sites have very long ones.
    constexpr std::int32_t fewest_milliseconds = 20;
    const auto bare = digits == text.size() && row.is_ours ? number.value_or(0) : 0;
    if (bare > 0 && (counts_seconds ? bare % second_ms == 0 : bare < fewest_milliseconds)) {
        return Error{
            Errc::bad_parameter,
            cat("means ",
                bare,
                counts_seconds ? " seconds" : " milliseconds",
                "; write ",
                bare,
                "s or ",
                bare,
                "ms")};
    }
    return TypedValue{std::string(text)};
}

/// The agent takes the prefix of the interface's own network.
std::string without_prefix(const std::string& address)
{
    const auto slash = std::min(address.find('/'), address.size());
    const auto parsed = net::parse_ip_address(address.substr(0, slash));
    const auto prefix = parse_number<unsigned>(address.substr(std::min(slash + 1, address.size())));
    return parsed && prefix && *prefix <= net::width(parsed->family) ? address.substr(0, slash)
                                                                     : address;
}

/// "192.168.0.65:3306", "[fd00::41]:3306", or either with a prefix instead.
TypedValue read_address(const std::string& text)
{
    const auto colon = std::min(text.rfind(':'), text.size());
    const auto front = text.substr(0, colon);
    const bool has_port = colon < text.size() && (!front.contains(':') || front.ends_with(']'));
    return has_port ? TypedValue{std::string(trim(front, "[]")), text.substr(colon + 1)}
                    : TypedValue{without_prefix(text)};
}

} // namespace

std::string_view without_comment(std::string_view line)
{
    for (auto hash = line.find('#', 1); hash != std::string_view::npos;
         hash = line.find('#', hash + 1)) {
        if (mmm_blanks.contains(line[hash - 1])) {
            return trim(line.substr(0, hash), mmm_blanks);
        }
    }
    return line;
}

Result<TypedValue> read_typed_value(const MmmDirective& row, std::string_view text)
{
    text = without_comment(text);
    text = trim(text.substr(text.starts_with('=') ? 1 : 0), mmm_blanks);
    if (text.size() > 1 && text.front() == text.back() &&
        (text.front() == '"' || text.front() == '\'')) {
        text = text.substr(1, text.size() - 2);
    }
    if (row.unit != MmmUnit::none) {
        return read_time(row, text);
    }
    if (row.type == MmmType::address && row.section == MmmSection::host) {
        return read_address(std::string(text));
    }
    if (row.type == MmmType::addresses && text.contains('/')) {
        auto addresses = split(text, cat(",", mmm_blanks));
        std::ranges::transform(addresses, addresses.begin(), without_prefix);
        return TypedValue{join(addresses, ", ")};
    }
    return TypedValue{row.type == MmmType::choice ? to_lower(text) : std::string(text)};
}

} // namespace mmm::model
