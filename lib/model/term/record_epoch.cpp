// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/record_epoch.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

namespace mmm::model {

namespace {

/// A lower admin_epoch is the site's own, from before the first stamp.
constexpr std::int64_t epochs_of_a_term = 1000;
constexpr std::int64_t highest_epoch = std::numeric_limits<std::int32_t>::max(); // Pacemaker's int

/// No value stands for all databases.
std::optional<std::vector<std::string>> current_databases(const RecordEpoch& epoch)
{
    const auto words = split(epoch.stamp);
    const bool matches = !words.empty() && words.front() == cat(epoch.admin_epoch);
    if (words.empty() ? epoch.admin_epoch < epochs_of_a_term : matches && words.size() == 1) {
        return std::nullopt;
    }
    return matches ? std::vector(words.begin() + 2, words.end()) : std::vector<std::string>();
}

} // namespace

bool RecordEpoch::is_current(std::string_view resource) const
{
    const auto current = current_databases(*this);
    return !current || std::ranges::contains(*current, resource);
}

bool RecordEpoch::has_had_terms() const
{
    return admin_epoch >= epochs_of_a_term || !stamp.empty();
}

RecordEpoch raised(
    const RecordEpoch& epoch, EpochStep step, std::string_view resource, std::string_view last_term)
{
    const bool mark_stays =
        step != EpochStep::promotion &&
        epoch.last_mark().is_later_than(TermMark::parse(last_term).value_or({}));
    const std::string mark(mark_stays ? "" : last_term);
    const auto base = std::clamp(epoch.admin_epoch, epochs_of_a_term, highest_epoch);
    const auto next =
        std::min(base + (step == EpochStep::promotion ? epochs_of_a_term : 1), highest_epoch);
    auto current = current_databases(epoch);
    if (!current) {
        return {next, cat(next), mark};
    }
    if (step != EpochStep::amendment && !epoch.is_current(resource)) {
        current->emplace_back(resource);
    }
    current->insert(current->begin(), cat(next, " only"));
    return {next, join(*current, " "), mark};
}

} // namespace mmm::model
