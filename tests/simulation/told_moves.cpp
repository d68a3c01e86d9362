// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/told_moves.h"

#include "lib/base/cat.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <set>
#include <variant>

namespace simulation {

using mmm::cat;

namespace {

/// A writer that is lost sooner may have had no time to tell of itself (man mmm_control).
constexpr Time time_to_tell = 10 * second;

/// By the number, since clocks differ; none when no such writer has opened.
const Tenure* tenure_of(const mmm::model::MoveEntry& move, const std::vector<Tenure>& tenures)
{
    const auto found = std::ranges::find(tenures, move.number, &Tenure::move);
    return found != tenures.end() && found->writer->name == move.to ? &*found : nullptr;
}

std::vector<const mmm::model::MoveEntry*> moves_of(const Host& host)
{
    std::vector<const mmm::model::MoveEntry*> moves;
    for (const auto& [path, history] : host.histories) {
        for (const auto& entry : history) {
            if (const auto* move = std::get_if<mmm::model::MoveEntry>(&entry)) {
                moves.push_back(move);
            }
        }
    }
    return moves;
}

} // namespace

std::string why_moves_are_untrue(const std::vector<Tenure>& tenures)
{
    std::set<const Tenure*> told;
    for (const auto& host : world().hosts) {
        const Tenure* last = nullptr;
        for (const auto* move : moves_of(*host)) {
            last = tenure_of(*move, tenures);
            if (last == nullptr) {
                return cat(host->name, " tells of a move to ", move->to, " that has not happened");
            }
            told.insert(last);
        }
        if (!host->is_lost && !world().only_votes(*host) && last != &tenures.back()) {
            return cat("the history of ", host->name, " does not end with the last move");
        }
    }
    for (const auto& tenure : tenures) {
        if (tenure.heard_at > tenure.opened_at + time_to_tell && !told.contains(&tenure)) {
            return cat("no history tells of a move to ", tenure.writer->name);
        }
    }
    return {};
}

} // namespace simulation
