// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a quarantined host has: for people, for programs, and as SQL. Pure.
#pragma once

#include "lib/tools/model/stranded/row_conflicts.h"

#include <cstdint>
#include <string>
#include <vector>

namespace mmm::model {

struct StrandedReview {
    std::string host;
    std::string writer;
    std::vector<StrandedTransaction> transactions = {};
    std::vector<FitVerdict> verdicts = {}; ///< one for each transaction
    TableDefinitions tables = {};
    std::vector<std::string> gaps = {}; ///< why the list may lack transactions
    bool shows_passwords = false;
};

using TimeText = std::string (*)(std::int64_t seconds_since_epoch);

std::string stranded_listing(const StrandedReview& review, TimeText time_text);
std::string stranded_json(const StrandedReview& review);

/// The free transactions; each of the others is a comment.
std::string stranded_sql(const StrandedReview& review, TimeText time_text);

} // namespace mmm::model
