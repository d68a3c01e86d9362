// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/notes/own_data.h"

#include "lib/base/field_table.h"

namespace mmm::model {

namespace {

void list_notes_report_fields(auto& table, auto& report)
{
    table.field("known", report.knows_data);
    table.field_if_set("unproven", report.is_unproven);
    table.field_if_set("term", report.last_term);
    table.field_if_set("lossless", report.is_lossless);
}

} // namespace

bool OwnData::continues(const OwnData& earlier, bool has_log_to_shutdown) const
{
    const bool is_whole_copy =
        has_log_to_shutdown || (earlier.is_final && !earlier.executed.empty());
    // Up to 0.6.0 the files had no identity where ibdata1 is not in the data directory.
    return host == earlier.host && executed.covers(earlier.executed) &&
           (files == earlier.files || earlier.files.empty() || is_whole_copy);
}

std::string NotesReport::to_text() const
{
    FieldWriter table;
    list_notes_report_fields(table, *this);
    return table.line();
}

NotesReport NotesReport::parse(std::string_view text)
{
    NotesReport report;
    FieldReader table(text);
    list_notes_report_fields(table, report);
    return report;
}

} // namespace mmm::model
