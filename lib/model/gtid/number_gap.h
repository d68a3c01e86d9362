// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The gap that a MariaDB writer leaves in its sequence numbers after it has lost transactions.
// Without the gap, a replica that still has the lost transactions would mistake new ones with the
// same numbers for them. After a gap, numbering continues at the next multiple of 10^9. Pure.
#pragma once

#include <algorithm>
#include <cstdint>

namespace mmm::model {

constexpr std::uint64_t numbers_between_gaps = 1'000'000'000;

/// Returns the last skipped number of a gap that begins after `last`.
constexpr std::uint64_t end_of_gap(std::uint64_t last)
{
    return (last / numbers_between_gaps + 1) * numbers_between_gaps - 1;
}

/// Returns the last number that a writer skips if it has `last`. The lost transactions may have
/// reached into the next billion.
constexpr std::uint64_t end_of_new_gap(std::uint64_t last, std::uint64_t least_end)
{
    constexpr std::uint64_t most_lost = numbers_between_gaps / 10;
    return std::max(end_of_gap(last + most_lost), least_end);
}

/// Returns the number of transactions after `last` up to `later`. Across a gap, counts only the
/// transactions that are known to exist.
constexpr std::uint64_t count_up_to(std::uint64_t last, std::uint64_t later)
{
    return later > end_of_gap(last) ? later % numbers_between_gaps + 1 : later - last;
}

} // namespace mmm::model
