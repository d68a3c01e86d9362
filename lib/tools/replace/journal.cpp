// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/journal.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"

#include <array>
#include <string_view>

namespace mmm::replace {

namespace {

void list_journal_fields(auto& table, auto& journal)
{
    constexpr std::array<std::string_view, 7> steps{
        "", "copying", "emptied", "replacing", "joining", "giving", "ended"};
    table.field("transfer", journal.transfer);
    table.field("step", journal.step, as_words<Step>(steps));
    table.field(
        "keeps_old",
        journal.keeps_old,
        as_words<bool>(std::array<std::string_view, 2>{"false", "true"}));
}

} // namespace

Journal read_journal(const std::string& name)
{
    Journal journal;
    const auto values = read_state_file(model::stored_path("mysql-R.transfer", name));
    FieldReader reader(values);
    list_journal_fields(reader, journal);
    return journal;
}

Result<> write_journal(const std::string& name, const Journal& journal)
{
    FieldWriter writer;
    list_journal_fields(writer, journal);
    return write_state_file(
        model::stored_path("mysql-R.transfer", name), writer.values(), Lasting::durable);
}

} // namespace mmm::replace
