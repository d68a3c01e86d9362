// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Which transactions of a quarantined host can be repeated on the writer without overwriting
// anything. Pure: the writer's rows are asked through a function.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/stranded/row_statements.h"

#include <functional>
#include <string>
#include <vector>

namespace mmm::model {

enum class RowFit {
    free,     ///< the writer's rows are as the transaction found them
    same,     ///< the writer's rows are as the transaction left them
    conflict, ///< neither, or it builds on a transaction that cannot be repeated
    unknown
};

std::string_view to_text(RowFit fit);

struct FitVerdict {
    RowFit fit = RowFit::unknown;
    std::string reason = {}; ///< of a conflict, and why it is unknown
};

struct WritersRows {
    /// Errors: the account does not see the table, or there is none.
    std::function<Result<TableDefinition>(const TableName&)> describe;
    /// Whether the table has a row that meets the condition.
    std::function<Result<bool>(const TableName&, const std::string& condition)> has;
};

/// What becomes of transactions that only a copy of an earlier log has. Clients may have been told
/// that these failed, or an operator has given them up before.
enum class KeptTransactions { listed, judged };

/// One for each transaction. They are in the order of the log, and each is judged as if the free
/// ones before it had been repeated. `tables` are those of the quarantined host.
std::vector<FitVerdict> judge_stranded(
    const std::vector<StrandedTransaction>& transactions,
    const TableDefinitions& tables,
    const WritersRows& writer,
    KeptTransactions kept = KeptTransactions::listed);

/// "id=42", for people; the first columns of a table without a key.
std::string key_text(const TableDefinitions& tables, const RowChange& change);

} // namespace mmm::model
