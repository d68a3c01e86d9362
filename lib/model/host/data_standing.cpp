// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/data_standing.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/format.h"
#include "lib/base/percent_text.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace mmm::model {
namespace {

constexpr std::array<std::string_view, 3> data_result_words{"equal", "differs", "incomplete"};

/// A table's name may have any character, and an attribute may not.
std::string print_table_names(const std::vector<std::string>& names)
{
    std::vector<std::string> encoded;
    encoded.reserve(names.size());
    for (const auto& name : names) {
        encoded.push_back(percent_encode(name, [](char c) {
            const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
            return !is_letter && (c < '0' || c > '9') && c != '.' && c != '_';
        }));
    }
    return join(encoded, ",");
}

std::vector<std::string> parse_table_names(std::string_view text)
{
    auto names = split(text, ",");
    for (auto& name : names) {
        name = percent_decode(name);
    }
    return names;
}

void list_comparison_fields(auto& table, auto& comparison)
{
    table.required_field("at", comparison.at);
    table.field("result", comparison.result, as_words<DataResult>(data_result_words));
    table.field("with", comparison.reference);
    table.field_if_set(
        "tables", comparison.differing, FieldFormat{print_table_names, parse_table_names});
    table.field_if_set("more", comparison.has_more);
    table.field_if_set("reset", comparison.has_reused_gtids);
    table.field_if_set("inherited", comparison.is_inherited);
}

void list_crash_fields(auto& table, auto& crash)
{
    table.required_field("at", crash.at);
    table.field("tables", crash.tables, FieldFormat{print_table_names, parse_table_names});
    table.field_if_set("unsynced", crash.was_unsynced);
    table.field_if_set("power", crash.lost_power_at);
    table.field_if_set("sequences", crash.has_sequences);
    table.field_if_set("xa", crash.has_unknown_xa);
    table.field_if_set("altered", crash.altered, FieldFormat{print_table_names, parse_table_names});
    table.field_if_set("emptied", crash.emptied, FieldFormat{print_table_names, parse_table_names});
}

} // namespace

std::string_view to_text(DataResult result)
{
    return data_result_words.at(static_cast<std::size_t>(result));
}

std::string LastComparison::to_text() const
{
    FieldWriter writer;
    list_comparison_fields(writer, *this);
    return writer.line();
}

std::optional<LastComparison> LastComparison::parse(std::string_view text)
{
    LastComparison comparison;
    FieldReader reader(text);
    list_comparison_fields(reader, comparison);
    return reader.damaged().empty() ? std::optional(comparison) : std::nullopt;
}

std::string UncheckedTables::to_text() const
{
    FieldWriter writer;
    list_crash_fields(writer, *this);
    return writer.line();
}

std::optional<UncheckedTables> UncheckedTables::parse(std::string_view text)
{
    UncheckedTables crash;
    FieldReader reader(text);
    list_crash_fields(reader, crash);
    return reader.damaged().empty() ? std::optional(crash) : std::nullopt;
}

bool UncheckedTables::is_of_crash() const
{
    return !tables.empty() || was_unsynced || has_sequences || has_unknown_xa || !altered.empty() ||
           emptied.empty();
}

UncheckedTables UncheckedTables::merged_with(const UncheckedTables& earlier) const
{
    auto all = *this;
    all.tables = tables.empty() ? earlier.tables : tables;
    all.was_unsynced = was_unsynced || earlier.was_unsynced;
    all.lost_power_at = std::max(lost_power_at, earlier.lost_power_at);
    all.has_sequences = has_sequences || earlier.has_sequences;
    all.has_unknown_xa = has_unknown_xa || earlier.has_unknown_xa;
    all.emptied = emptied.empty() ? earlier.emptied : emptied;
    std::ranges::copy_if(earlier.altered, std::back_inserter(all.altered), [&](const auto& name) {
        return !contains(altered, name);
    });
    return all;
}

std::vector<std::string> first_tables(std::vector<std::string> names, std::size_t count)
{
    if (names.size() > count) {
        names.resize(count);
        names.emplace_back(further_tables);
    }
    return names;
}

std::string describe_difference(const LastComparison& comparison)
{
    if (comparison.has_reused_gtids) {
        return cat(
            "its data differs from ",
            comparison.reference,
            ", which has reset its binary log and has used the same GTIDs for new transactions");
    }
    auto names = comparison.differing;
    if (comparison.has_more) {
        names.emplace_back("further tables");
    }
    return cat("its data differs from ", comparison.reference, " in ", join(names, ", "));
}

std::string describe_crash(const UncheckedTables& crash)
{
    if (crash.was_unsynced) {
        return "its server has crashed while it did not sync each commit, so its tables may differ "
               "from those of the other hosts";
    }
    const auto of_memory = cat("its MEMORY tables (", join(crash.emptied, ", "), ")");
    if (!crash.is_of_crash()) {
        return formatted(
            "{} have been emptied, usually by a restart; their rows are copied from the writer "
            "automatically",
            of_memory);
    }
    std::vector<std::string> parts;
    const auto add = [&](bool is_in_doubt, std::string part) {
        if (is_in_doubt) {
            parts.push_back(std::move(part));
        }
    };
    add(!crash.tables.empty(), cat("its MyISAM and Aria tables (", join(crash.tables, ", "), ")"));
    add(crash.has_sequences, "its sequences");
    add(crash.has_unknown_xa, "its prepared XA transactions");
    add(!crash.altered.empty(),
        cat("the tables of its last statements (", join(crash.altered, ", "), ")"));
    add(!crash.emptied.empty(), of_memory);
    return cat(
        "its server has crashed, so ",
        parts.empty() ? "its tables" : join(parts, " and "),
        " may differ from those of the other hosts");
}

std::string describe_doubt_of_data(
    const std::optional<LastComparison>& comparison, const std::optional<UncheckedTables>& crash)
{
    if (comparison && comparison->result == DataResult::differs) {
        return describe_difference(*comparison);
    }
    return crash ? describe_crash(*crash) : "";
}

std::string describe_ring_write(const UncheckedTables& write)
{
    return cat(
        "somebody has written on this host while it was read-only (",
        join(write.tables, ", "),
        "); the writer has replicated that, which can undo the application's commits");
}

} // namespace mmm::model
