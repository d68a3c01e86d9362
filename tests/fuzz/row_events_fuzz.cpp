// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The events of a transaction, and MySQL's binary JSON: whatever they are, they are read to an end,
// and no value leaves its quotes in the SQL that is made of them.
#include "lib/base/cat.h"
#include "lib/tools/model/stranded/binary_json.h"
#include "lib/tools/model/stranded/stranded_text.h"
#include "tests/fuzz/fuzz_input.h"

#include <algorithm>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace mmm;
    const auto [choice, rest] = fuzz::choice_of(data, size);
    const auto bytes = fuzz::text_of(rest);
    static_cast<void>(model::json_cell(bytes));
    static_cast<void>(model::events_have_checksums(bytes));
    model::StrandedReview review{"M1", "M2"};
    review.transactions.push_back({"0-1-1", 0, model::read_changes(bytes, choice % 2 == 1)});
    for (const auto& change : review.transactions.front().changes.rows) {
        const auto& image = change.after.empty() ? change.before : change.after;
        auto& table = review.tables[change.table];
        table.columns.assign(image.size(), {"c", "varchar", false, "utf8mb4"});
        table.unique_keys = {{{0}}};
        for (const auto& cell : image) {
            const auto value = model::sql_value(table.columns.front(), cell).value_or("");
            fuzz::require(std::ranges::count(value, '\'') % 2 == 0);
            fuzz::require(std::ranges::all_of(value, [](char c) {
                return c >= ' ' && c <= '~' && c != '\\';
            }));
        }
    }
    const model::WritersRows writer{
        [&](const model::TableName& name) { return Result(review.tables.at(name)); },
        [has = choice % 4 > 1](const auto&, const auto&) { return Result(has); }};
    review.verdicts = model::judge_stranded(review.transactions, review.tables, writer);
    const model::TimeText time_text = [](std::int64_t seconds) { return cat(seconds); };
    fuzz::require(!model::stranded_listing(review, time_text).empty());
    fuzz::require(!model::stranded_sql(review, time_text).empty());
    fuzz::require(model::stranded_json(review).find('\n') == std::string::npos);
    return 0;
}
