// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/kept_copy.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"

namespace mmm::model {

namespace {

void list_kept_fields(auto& table, auto& copy)
{
    table.required_field("from", copy.from);
    table.field(
        "way", copy.way, FieldFormat{[](CopyWay way) { return to_text(way); }, parse_copy_way});
    table.required_field("received_at", copy.received_at);
    table.required_field("last_term", copy.past.last_term);
    table.required_field("restored_at", copy.past.restored_at);
    table.required_field("prepared", copy.is_prepared);
}

} // namespace

/// A line for each table's file. The fields come last, so a text that has them is whole.
std::string KeptCopy::to_text() const
{
    FieldWriter writer;
    list_kept_fields(writer, *this);
    return cat(join(tables, "\n"), "\n", writer.line(), "\n");
}

Result<KeptCopy> KeptCopy::parse(std::string_view text)
{
    const auto lines = split(text, "\n");
    KeptCopy copy;
    FieldReader reader(lines.empty() ? std::string_view() : lines.back());
    list_kept_fields(reader, copy);
    if (!reader.damaged().empty()) {
        return Error{Errc::malformed_input, "there is no complete copy of an earlier transfer"};
    }
    copy.tables.insert(lines.begin(), lines.end() - 1);
    return copy;
}

Result<> KeptCopy::check_usable(const HostPast& now) const
{
    const auto refusal = [&](std::string_view why) {
        return Error{Errc::refused, cat("the copy of ", from, " cannot be used: ", why)};
    };
    if (now.last_term != past.last_term) {
        return refusal("the host has been the writer since it was begun");
    }
    if (now.restored_at != past.restored_at) {
        return refusal("the cluster has been restored since it was begun");
    }
    if (way == CopyWay::xtrabackup && !is_prepared) {
        return refusal("xtrabackup cannot repeat a --prepare that did not end well");
    }
    return {};
}

} // namespace mmm::model
