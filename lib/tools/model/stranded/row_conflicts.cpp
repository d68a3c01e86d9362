// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/row_conflicts.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace mmm::model {

namespace {

const TableDefinition* definition_for(const TableDefinitions& tables, const RowChange& change)
{
    const auto found = tables.find(change.table);
    const auto width = std::max(change.before.size(), change.after.size());
    return found == tables.end() || found->second.columns.size() != width ? nullptr
                                                                          : &found->second;
}

/// Why no statement is sure to do what the row event did; empty when one is.
std::string against_statement(const TableDefinition& table, const RowChange& change)
{
    if (!table.peculiarity.empty()) {
        return cat("the table ", table.peculiarity);
    }
    if (table.row_key() == nullptr) {
        return "the table has no primary key or usable unique key";
    }
    for (const auto* image : {&change.before, &change.after}) {
        for (std::size_t i = 0; i < image->size(); ++i) {
            const auto& column = table.columns[i];
            const bool is_in_key = std::ranges::any_of(table.unique_keys, [&](const auto& key) {
                return std::ranges::contains(key, i, &KeyPart::column);
            });
            if ((is_in_key || !column.is_generated) && !sql_value(column, (*image)[i])) {
                return (*image)[i].kind == Cell::Kind::absent
                           ? cat("the binary log lacks column ", column.name, " (binlog_row_image)")
                           : cat("column ", column.name, " has the unsupported type ", column.type);
            }
        }
    }
    // The log has no rows that a cascade changed, and the writer may have further ones.
    const bool may_cascade =
        !change.before.empty() && std::ranges::any_of(table.referenced, [&](std::size_t column) {
            return change.after.empty() || change.after.at(column) != change.before.at(column);
        });
    return may_cascade ? "foreign keys may reference the row" : "";
}

class ConflictFinder {
public:
    ConflictFinder(const TableDefinitions& tables, const WritersRows& writer)
        : tables_(tables)
        , writer_(writer)
    {
    }

    /// Call this with all transactions, before the first is judged.
    void look_ahead(const StrandedTransaction& transaction)
    {
        own_.clear();
        for (const auto& change : transaction.changes.rows) {
            if (!rows_of(change).empty()) {
                note(change);
            }
        }
        for (const auto& [row, image] : own_) {
            last_[row] = image;
        }
    }

    FitVerdict judge(const StrandedTransaction& transaction)
    {
        const auto& changes = transaction.changes;
        own_.clear();
        auto verdict = judge_rows(changes);
        if (verdict.fit == RowFit::free) {
            for (auto& [row, image] : own_) {
                repeated_[row] = image;
            }
        } else if (verdict.fit != RowFit::same) {
            for (const auto& change : changes.rows) {
                for (const auto& row : rows_of(change)) {
                    left_out_[row] = transaction.gtid;
                }
            }
        }
        return verdict;
    }

private:
    /// A table, and the condition that finds one row in it.
    using RowId = std::pair<TableName, std::string>;
    /// What rows have become; null for one that is gone.
    using Outcomes = std::map<RowId, const RowImage*>;

    [[nodiscard]] RowId id_of(const TableName& name, const RowImage& image) const
    {
        const auto& table = tables_.at(name);
        return {name, key_condition(table, *table.row_key(), image)};
    }

    [[nodiscard]] std::vector<RowId> rows_of(const RowChange& change) const
    {
        std::vector<RowId> rows;
        const auto* table = definition_for(tables_, change);
        for (const auto* image : {&change.before, &change.after}) {
            if (table != nullptr && table->row_key() != nullptr && !image->empty()) {
                rows.push_back(id_of(change.table, *image));
            }
        }
        return rows;
    }

    [[nodiscard]] FitVerdict about(const RowChange& change, RowFit fit, std::string_view why) const
    {
        return {
            fit,
            cat(change.table.schema,
                ".",
                change.table.name,
                " ",
                key_text(tables_, change),
                ": ",
                why)};
    }

    FitVerdict judge_rows(const LoggedChanges& changes)
    {
        if (!changes.unread.empty() || !changes.statements.empty()) {
            return {
                RowFit::unknown,
                changes.unread.empty() ? "it is logged as a statement, without its rows"
                                       : changes.unread};
        }
        for (const auto& change : changes.rows) {
            if (auto doubt = judge_table(change)) {
                return std::move(*doubt);
            }
        }
        failure_.reset();
        std::optional<FitVerdict> conflict;
        for (const auto& change : changes.rows) {
            if (const auto why = conflict ? "" : find_conflict(change); !why.empty()) {
                conflict = about(change, RowFit::conflict, why);
            }
            note(change);
        }
        const bool is_same = (conflict || changes.rows.empty()) && is_result_there();
        if (failure_) {
            return {RowFit::unknown, *failure_};
        }
        return is_same ? FitVerdict{RowFit::same} : conflict.value_or(FitVerdict{RowFit::free});
    }

    std::optional<FitVerdict> judge_table(const RowChange& change)
    {
        const auto* table = definition_for(tables_, change);
        if (table == nullptr) {
            return about(
                change,
                RowFit::unknown,
                "the table was not found, or its columns have changed since");
        }
        if (const auto why = against_statement(*table, change); !why.empty()) {
            return about(change, RowFit::unknown, why);
        }
        auto theirs = described_.find(change.table);
        if (theirs == described_.end()) {
            theirs = described_.emplace(change.table, writer_.describe(change.table)).first;
        }
        const auto& described = theirs->second;
        if (!described) {
            return FitVerdict{RowFit::unknown, described.error().message};
        }
        if (described->columns != table->columns || described->unique_keys != table->unique_keys) {
            return about(change, RowFit::conflict, "the writer's table has other columns or keys");
        }
        const auto why = against_statement(*described, change);
        return why.empty() ? std::nullopt : std::optional(about(change, RowFit::unknown, why));
    }

    bool writer_has(const TableName& table, const std::string& condition)
    {
        const auto answer = failure_ ? Result<bool>(false) : writer_.has(table, condition);
        if (!answer) {
            failure_ = answer.error().message;
        }
        return answer.value_or(false);
    }

    /// What repeated changes have made of the row; nothing when the writer's counts.
    [[nodiscard]] std::optional<const RowImage*> outcome_of(const RowId& row) const
    {
        for (const auto* outcomes : {&own_, &repeated_}) {
            if (const auto found = outcomes->find(row); found != outcomes->end()) {
                return found->second;
            }
        }
        return std::nullopt;
    }

    /// Empty when there is none.
    std::string find_conflict(const RowChange& change)
    {
        const auto& table = tables_.at(change.table);
        for (const auto& row : rows_of(change)) {
            if (const auto earlier = left_out_.find(row); earlier != left_out_.end()) {
                return cat(
                    "it depends on the transaction ", earlier->second, ", which is left out");
            }
        }
        std::string itself = "FALSE";
        if (!change.before.empty()) {
            const auto row = id_of(change.table, change.before);
            itself = row.second;
            if (!outcome_of(row) &&
                !writer_has(
                    change.table, cat(itself, " AND ", image_condition(table, change.before)))) {
                return writer_has(change.table, itself) ? "the writer has changed the row"
                                                        : "the writer does not have the row";
            }
        }
        if (change.after.empty()) {
            return {};
        }
        for (const auto& key : table.unique_keys) {
            const auto condition = key_condition(table, key, change.after);
            const bool is_row_key = &key == table.row_key();
            const bool is_given_up = is_row_key && outcome_of({change.table, condition}) == nullptr;
            const bool is_kept =
                !change.before.empty() && key_condition(table, key, change.before) == condition;
            if (!is_given_up && !is_kept &&
                writer_has(change.table, cat(condition, " AND NOT (", itself, ")"))) {
                return is_row_key ? "the writer has another row with this key"
                                  : cat("the writer has another row with ", condition);
            }
        }
        return find_missing_parent(table, change);
    }

    std::string find_missing_parent(const TableDefinition& table, const RowChange& change)
    {
        for (const auto& key : table.foreign_keys) {
            std::vector<std::string> parts;
            bool has_null = false;
            for (std::size_t i = 0; i < key.columns.size(); ++i) {
                const auto& cell = change.after.at(key.columns[i]);
                has_null = has_null || cell.kind == Cell::Kind::null;
                parts.push_back(
                    cat(sql_name(key.parent_columns.at(i)),
                        " = ",
                        sql_value(table.columns.at(key.columns[i]), cell).value_or("NULL")));
            }
            const auto condition = join(parts, " AND ");
            if (!has_null && outcome_of({key.parent, condition}).value_or(nullptr) == nullptr &&
                !writer_has(key.parent, condition)) {
                return cat("the writer's ", key.parent.name, " has no row with ", condition);
            }
        }
        return {};
    }

    void note(const RowChange& change)
    {
        if (!change.before.empty()) {
            own_[id_of(change.table, change.before)] = nullptr;
        }
        if (!change.after.empty()) {
            own_[id_of(change.table, change.after)] = &change.after;
        }
    }

    bool is_result_there()
    {
        return std::ranges::all_of(own_, [&](const auto& outcome) {
            const auto& [name, key] = outcome.first;
            if (repeated_.contains(outcome.first)) {
                return false;
            }
            // A later transaction may have changed the row again, and have been repeated, too.
            const auto* last = last_.at(outcome.first);
            return has_image(name, key, outcome.second) ||
                   (last != outcome.second && has_image(name, key, last));
        });
    }

    bool has_image(const TableName& name, const std::string& key, const RowImage* image)
    {
        return image == nullptr
                   ? !writer_has(name, key)
                   : writer_has(name, cat(key, " AND ", image_condition(tables_.at(name), *image)));
    }

    const TableDefinitions& tables_;
    const WritersRows& writer_;
    std::map<TableName, Result<TableDefinition>> described_;
    Outcomes repeated_;                     ///< by the free transactions so far
    Outcomes own_;                          ///< by the transaction that is judged
    Outcomes last_;                         ///< by all transactions
    std::map<RowId, std::string> left_out_; ///< by which transaction
    std::optional<std::string> failure_;
};

} // namespace

std::string_view to_text(RowFit fit)
{
    switch (fit) {
    case RowFit::free:
        return "free";
    case RowFit::same:
        return "same";
    case RowFit::conflict:
        return "conflict";
    case RowFit::unknown:
        break;
    }
    return "unknown";
}

std::vector<FitVerdict> judge_stranded(
    const std::vector<StrandedTransaction>& transactions,
    const TableDefinitions& tables,
    const WritersRows& writer,
    KeptTransactions kept)
{
    const auto is_judged = [kept](const StrandedTransaction& transaction) {
        return transaction.kept_in.empty() || kept == KeptTransactions::judged;
    };
    ConflictFinder finder(tables, writer);
    for (const auto& transaction : transactions) {
        if (is_judged(transaction)) {
            finder.look_ahead(transaction);
        }
    }
    std::vector<FitVerdict> verdicts;
    verdicts.reserve(transactions.size());
    for (const auto& transaction : transactions) {
        verdicts.push_back(
            is_judged(transaction)
                ? finder.judge(transaction)
                : FitVerdict{
                      RowFit::unknown,
                      "the host no longer has this transaction; --with-kept includes it"});
    }
    return verdicts;
}

std::string key_text(const TableDefinitions& tables, const RowChange& change)
{
    constexpr std::size_t without_key = 3;
    const auto& image = change.before.empty() ? change.after : change.before;
    const auto* table = definition_for(tables, change);
    UniqueKey key;
    if (table != nullptr && table->row_key() != nullptr) {
        key = *table->row_key();
    } else {
        while (key.size() < std::min(without_key, image.size())) {
            key.push_back({key.size()});
        }
    }
    std::vector<std::string> parts;
    for (const auto& part : key) {
        auto column = table == nullptr ? TableColumn{cat("@", part.column + 1), ""}
                                       : table->columns.at(part.column);
        if (!contains({"binary", "enum", "set"}, column.type)) {
            column.type = "blob"; // any bytes can be shown
        }
        parts.push_back(
            cat(column.name, "=", sql_value(column, image.at(part.column)).value_or("?")));
    }
    return join(parts, ",");
}

} // namespace mmm::model
