// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The generated parts of docs/reference.md. With MMM_WRITE_TABLES=1 the tests rewrite them.
// A setting's heading and description are written by hand; the line between them is generated.
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/cluster/cluster_timing.h"
#include "lib/model/server/variable_table.h"
#include "lib/node/settings.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/model/monitoring/metric_text.h"
#include "tests/unit/generated_text.h"

#include <algorithm>
#include <array>

namespace mmm {
namespace {

constexpr const char* reference_page = "docs/reference.md";

/// Returns the agent's parameter that a setting becomes, or null.
const ocf::Parameter* parameter_of_setting(const model::MmmDirective& row)
{
    const auto table = mysql::parameter_table();
    const auto found = std::ranges::find_if(table, [&](const auto& each) {
        return row.here.starts_with(formatted("parameter {} of ocf:mmm:mysql", each.name));
    });
    return found == table.end() ? nullptr : &*found;
}

std::string heading_of_setting(const model::MmmDirective& row)
{
    const auto same_names = std::ranges::count_if(model::mmm_directives(), [&](const auto& each) {
        return each.taken_over && each.name == row.name;
    });
    const auto section = model::mmm_entry_name(row.section, "", "");
    return formatted("#### `{}`{}", row.name, same_names > 1 ? cat(" (", section, ")") : "");
}

std::string values_of_setting(const model::MmmDirective& row, const ocf::Parameter* parameter)
{
    if (row.type == model::MmmType::choice) {
        return formatted("`{}`", join(split(row.choices), "`, `"));
    }
    constexpr std::array types{
        "Text", "Number", "Port", "Boolean", "IP address", "IP addresses", "List"};
    constexpr std::array units{"", "Seconds", "Milliseconds"};
    const std::string_view kind = row.unit == model::MmmUnit::none
                                      ? types.at(static_cast<std::size_t>(row.type))
                                      : units.at(static_cast<std::size_t>(row.unit));
    if (row.name == "max_silence") {
        return formatted(
            "{}, {} to {}", kind, model::shortest_silence.count(), model::longest_silence.count());
    }
    return parameter != nullptr && parameter->highest != INT_MAX
               ? formatted("{}, {} to {}", kind, parameter->lowest, parameter->highest)
               : std::string(kind);
}

/// A setting that becomes a parameter usually has the agent's default, and not MySQL-MMM's.
std::string_view default_of_setting(const model::MmmDirective& row, const ocf::Parameter* parameter)
{
    const bool keeps_default = std::ranges::any_of(model::mmm_parameters(), [&](const auto& each) {
        return each.directive == row.name && each.keeps_default;
    });
    return parameter == nullptr || keeps_default ? row.default_value : parameter->default_value;
}

/// Returns a line like "Seconds, 0 to 60. Default: `10`."
std::string summary_of_setting(const model::MmmDirective& row)
{
    const auto* parameter = parameter_of_setting(row);
    auto line = values_of_setting(row, parameter) + ".";
    if ((row.required_by & model::mmm_description) != 0) {
        line += " Required.";
    } else if (const auto value = default_of_setting(row, parameter); !value.empty()) {
        line += formatted(" Default: `{}`.", value);
    }
    return parameter == nullptr || parameter->reloadable ? line : line + " Needs a restart.";
}

TEST(TheReference, HasAHeadingForEachSettingOfClusterConfAndNoOther)
{
    std::vector<std::string> headings;
    for (const auto& row : model::mmm_directives()) {
        if (row.taken_over) {
            headings.push_back(heading_of_setting(row));
            SCOPED_TRACE(headings.back());
            expect_in(reference_page, headings.back() + "\n\n", "\n", summary_of_setting(row));
        }
    }
    auto written = split(read_whole_file(cat(MMM_SOURCES, "/", reference_page)), "\n");
    std::erase_if(written, [](const auto& line) { return !line.starts_with("#### "); });
    std::ranges::sort(headings);
    std::ranges::sort(written);
    EXPECT_EQ(written, headings);
}

TEST(TheReference, ListsEachMetric)
{
    expect_in(reference_page, "<!-- generated: metrics -->\n", "<!-- end", model::metric_table());
}

TEST(TheReference, ListsTheRefusedServerVariables)
{
    std::string table = "| variable | refused if |\n|---|---|\n";
    for (const auto& rule : model::variable_table()) {
        if (rule.treatment == model::Treatment::refused) {
            table += formatted("| `{}` | {} |\n", join(split(rule.names), "`, `"), rule.bad_values);
        }
    }
    expect_in(reference_page, "<!-- generated: refused -->\n", "<!-- end", table);
}

TEST(TheReference, ListsTheComparedServerVariables)
{
    const auto names = formatted("`{}`\n", join(model::compared_variables(), "`, `"));
    expect_in(reference_page, "<!-- generated: compared -->\n", "<!-- end", names);
}

} // namespace
} // namespace mmm
