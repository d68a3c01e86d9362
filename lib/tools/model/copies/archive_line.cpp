// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/archive_line.h"

#include <algorithm>
#include <limits>

namespace mmm::model {

namespace {

/// Each piece with its era, in the order of the index.
std::vector<LineStep> steps_of_index(const ArchiveIndex& index)
{
    std::vector<LineStep> steps;
    std::int64_t restored = 0;
    for (const auto& piece : index.pieces) {
        restored = piece.link == PieceLink::restored ? piece.until : restored;
        steps.push_back({.piece = &piece, .era_from = restored});
    }
    restored = std::numeric_limits<std::int64_t>::max();
    std::for_each(steps.rbegin(), steps.rend(), [&](LineStep& step) {
        step.era_to = restored;
        restored = step.piece->link == PieceLink::restored ? step.piece->until : restored;
    });
    return steps;
}

ArchiveLine line_ending_at(const std::vector<LineStep>& all, std::size_t last, std::int64_t until)
{
    ArchiveLine line{.from = all[last].era_from, .until = until};
    const auto first_number = all.front().piece->number;
    Withdrawals withdrawals;
    for (auto at = last;;) {
        line.steps.push_back(all[at]);
        line.steps.back().withdrawals = withdrawals;
        const auto& piece = *all[at].piece;
        const auto parent = piece.link == PieceLink::restored ? piece.parent : piece.number - 1;
        if (piece.link == PieceLink::fresh || parent < first_number) {
            break;
        }
        const auto behind = std::ranges::upper_bound(
            all, parent, {}, [](const LineStep& step) { return step.piece->number; });
        at = static_cast<std::size_t>(behind - all.begin()) - 1;
        if (!piece.before.covers(all[at].piece->after)) {
            withdrawals.limits.push_back(std::make_shared<Transactions>(piece.before));
        }
    }
    std::ranges::reverse(line.steps);
    return line;
}

} // namespace

bool Withdrawals::leave(const Transactions& transactions) const
{
    return std::ranges::all_of(
        limits, [&](const auto& limit) { return limit->covers(transactions); });
}

const LineStep* ArchiveLine::step_with(const GtidRange& one) const
{
    const auto has_it = [&](const GtidRange& run) {
        return run.domain == one.domain && run.server == one.server && run.first <= one.first &&
               one.last <= run.last;
    };
    const auto found = std::find_if(steps.rbegin(), steps.rend(), [&](const LineStep& step) {
        return std::ranges::any_of(step.piece->runs, has_it) &&
               step.withdrawals.leave(Transactions::up_to(to_position(one)));
    });
    return found == steps.rend() ? nullptr : &*found;
}

bool ArchiveLine::passes(const Transactions& position) const
{
    if (steps.empty() || !steps.back().piece->after.covers(position.of_writers())) {
        return false;
    }
    const auto beginning = last_of_domains(steps.front().piece->before);
    return std::ranges::all_of(last_of_domains(position.of_writers()), [&](const GtidRange& last) {
        return step_with(last) != nullptr || std::ranges::contains(beginning, last);
    });
}

std::vector<ArchiveLine> lines_of(const ArchiveIndex& index)
{
    const auto all = steps_of_index(index);
    std::vector<ArchiveLine> lines;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (i + 1 == all.size()) {
            lines.push_back(line_ending_at(all, i, index.until));
        } else if (all[i + 1].piece->link != PieceLink::next) {
            lines.push_back(line_ending_at(all, i, all[i + 1].piece->since));
        }
    }
    return lines;
}

std::vector<GtidRange> last_of_domains(const Transactions& position)
{
    const auto numbers = MariadbPosition::parse(position.to_text()).value_or({});
    std::vector<GtidRange> lasts;
    for (const auto& [domain, last] : numbers.domains()) {
        lasts.push_back({domain, last.server, last.sequence, last.sequence});
    }
    return lasts;
}

bool is_same_position(const Transactions& one, const Transactions& other)
{
    return one.of_writers().to_text() == other.of_writers().to_text();
}

} // namespace mmm::model
