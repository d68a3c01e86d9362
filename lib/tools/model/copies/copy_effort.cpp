// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_effort.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <optional>

namespace mmm::model {

namespace {

std::optional<std::uint64_t> bytes_of_amount(std::string_view text)
{
    constexpr std::string_view units = "kmg";
    constexpr std::uint64_t largest = 1U << 20U;
    const auto digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto number = parse_number<std::uint64_t>(text.substr(0, digits));
    auto unit = to_lower(text.substr(digits));
    std::erase(unit, ' ');
    for (const std::string_view ending : {"/s", "ib", "b"}) {
        if (unit.ends_with(ending)) {
            unit.resize(unit.size() - ending.size());
        }
    }
    const auto power = unit.size() == 1 ? units.find(unit) : std::string_view::npos;
    if (!number || *number == 0 || *number > largest || power == std::string_view::npos) {
        return std::nullopt;
    }
    return *number << (10 * (power + 1));
}

} // namespace

unsigned usual_threads(unsigned processors)
{
    return std::clamp(processors / 2, 1U, 4U);
}

/// InnoDB keeps a transaction's row locks in the pool; they take a fraction of the pages' size.
std::uint64_t usual_memory(std::uint64_t available, std::uint64_t data)
{
    constexpr std::uint64_t chunk = 128U << 20U; // MySQL would round up to a multiple of it
    return std::max(chunk, std::min(available / 2, data) / chunk * chunk);
}

Result<std::uint64_t> parse_rate(std::string_view text)
{
    if (const auto bytes = text.empty() ? 0 : bytes_of_amount(text)) {
        return *bytes;
    }
    return Error{
        Errc::bad_parameter, cat("\"", text, "\" is not a valid rate; examples: 50M, 800K")};
}

Result<std::uint64_t> parse_memory(std::string_view text)
{
    constexpr std::uint64_t least = 16U << 20U;
    const auto bytes = bytes_of_amount(text).value_or(0);
    if (text.empty() || bytes >= least) {
        return bytes;
    }
    return Error{
        Errc::bad_parameter,
        cat("\"", text, "\" is not an amount of memory of 16M or more; examples: 512M, 8G")};
}

} // namespace mmm::model
