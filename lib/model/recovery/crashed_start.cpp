// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/recovery/crashed_start.h"

#include "lib/base/cat.h"
#include "lib/model/server/outside_source.h"

namespace mmm::model {

const WriterRecord* later_term(const StartSituation& situation)
{
    const auto& term = situation.term;
    // A host takes back only what a writer of its own cluster gives it again.
    return term && !is_outside(term->writer) && term->writer != situation.self &&
                   situation.own_move <= term->move
               ? &*term
               : nullptr;
}

bool shall_roll_back(const StartSituation& situation)
{
    if (situation.coming_writer == situation.self) {
        return false;
    }
    // The cluster also counts a host as promoted whose promotion has failed: the record tells.
    const bool has_writer = situation.is_promoted_already && !situation.coming_writer.empty() &&
                            (!situation.term || situation.term->writer == situation.coming_writer);
    return has_writer || later_term(situation) != nullptr;
}

RolledBack sort_rolled_back(std::vector<std::string> gtids, const Transactions& writers)
{
    RolledBack sorted;
    for (auto& gtid : gtids) {
        const auto transaction = Transactions::parse(gtid);
        if (transaction && transaction->within(writers)) {
            sorted.to_come = sorted.to_come.merged_with(*transaction);
        } else {
            sorted.lost.push_back(std::move(gtid));
        }
    }
    return sorted;
}

std::string names_of(const std::vector<std::string>& gtids)
{
    auto names = join(gtids, ",");
    const auto set = MysqlGtidSet::parse(names);
    return set ? set->to_text() : std::move(names);
}

} // namespace mmm::model
