// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The tables of docs/reference.md. With MMM_WRITE_TABLES=1 the tests rewrite them.
#include "lib/base/text.h"
#include "lib/node/settings.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/model/monitoring/metric_text.h"
#include "ocf-agent/vip/actions.h"
#include "stonith/options.h"
#include "tests/unit/generated_text.h"

#include <algorithm>
#include <array>

namespace mmm {
namespace {

std::string markdown_row(const std::vector<std::string_view>& cells)
{
    std::string row = "|";
    for (const auto cell : cells) {
        row += ' ';
        for (const char c : join(split(cell), " ")) {
            row += c == '|' || c == '<' || c == '*' ? cat('\\', c) : cat(c);
        }
        row += " |";
    }
    return row + "\n";
}

std::string as_code(std::string_view text)
{
    return text.empty() ? "" : cat("`", text, "`");
}

void expect_reference(const std::string& name, const std::string& table)
{
    expect_in("docs/reference.md", cat("<!-- generated: ", name, " -->\n"), "<!-- end", table);
}

bool mentions(std::string_view text, std::string_view words)
{
    return text.contains(words);
}

/// Most long descriptions repeat the summary. It is needed before one that begins with a value
/// ("wait: ...") or a pointer ("See ..."), or that leaves the unit or the lack of an effect to it.
bool needs_summary(const ocf::Parameter& parameter)
{
    const auto summary = to_lower(parameter.shortdesc);
    const auto words = split(to_lower(parameter.longdesc));
    if (words.empty() || words.front().ends_with(':') || words.front() == "see") {
        return true;
    }
    const bool summary_has_unit =
        mentions(summary, "seconds") || summary.ends_with("(s)") || summary.ends_with("(ms)");
    const bool text_has_unit =
        words.front().ends_with("seconds") || mentions(join(words, " "), "this many");
    return (summary_has_unit && !text_has_unit) || mentions(summary, "no effect");
}

std::string reference_of(std::span<const ocf::Parameter> parameters)
{
    std::string table = "| parameter | default | a change | meaning |\n|---|---|---|---|\n";
    for (const auto& each : parameters) {
        const auto range =
            each.highest == INT_MAX ? "" : cat(" From ", each.lowest, " to ", each.highest, ".");
        const auto summary = needs_summary(each) ? cat(each.shortdesc, ". ") : "";
        table += markdown_row(
            {as_code(each.name),
             each.required ? "required" : as_code(each.default_value),
             each.reloadable ? "online" : "restarts",
             cat(summary, each.longdesc, range)});
    }
    return table;
}

struct Meaning {
    model::MmmSection section = model::MmmSection::top;
    std::string_view directive;
    std::string_view text;
};

/// The table of directives says what each becomes in the cluster, which does not explain these.
constexpr std::array own_meanings{
    Meaning{model::MmmSection::top, "active_master_role", "the name of the writer's role"},
    Meaning{
        model::MmmSection::top,
        "drain_timeout",
        "parameter [`drain_timeout`](#ocfmmmmysql), also of the readers' addresses: "
        "Milliseconds for running requests at a switchover or a stop"},
    Meaning{
        model::MmmSection::host,
        "ip",
        "the host's own address, at which the other hosts reach its server"},
    Meaning{
        model::MmmSection::role,
        "mode",
        "exclusive: the role is on one host; balanced: its addresses are spread over several"},
    Meaning{model::MmmSection::role, "hosts", "the hosts that may have the role"},
    Meaning{model::MmmSection::role, "ips", "the role's virtual IPs"},
    Meaning{
        model::MmmSection::role,
        "prefer",
        "the role's [preferred host](mysql.md#a-preferred-host)"}};

/// The default and the meaning. Where a directive becomes a parameter, these are usually the
/// agent's, and not MMM's.
std::pair<std::string_view, std::string> effect_of(const model::MmmDirective& row)
{
    for (const auto& each : own_meanings) {
        if (each.section == row.section && each.directive == row.name) {
            return {row.default_value, std::string(each.text)};
        }
    }
    const bool keeps_default = std::ranges::any_of(model::mmm_parameters(), [&](const auto& each) {
        return each.directive == row.name && each.keeps_default;
    });
    for (const auto& each : mysql::parameter_table()) {
        if (row.here == cat("parameter ", each.name, " of ocf:mmm:mysql")) {
            return {
                keeps_default ? row.default_value : each.default_value,
                cat("parameter [`", each.name, "`](#ocfmmmmysql): ", each.shortdesc)};
        }
    }
    return {row.default_value, std::string(row.here)};
}

TEST(TheReference, ListsTheParametersOfEachAgent)
{
    expect_reference("mysql", reference_of(mysql::parameter_table()));
    expect_reference("vip", reference_of(vip::agent().parameters));
    std::string table = "| parameter | default | meaning |\n|---|---|---|\n";
    for (const auto& each : fence::option_table()) {
        table += markdown_row({as_code(each.name), as_code(each.otherwise), each.description});
    }
    expect_reference("fence_mmm", table);
}

TEST(TheReference, ListsEachSettingOfClusterConf)
{
    std::string table =
        "| section | setting | values | default | meaning |\n|---|---|---|---|---|\n";
    constexpr std::array types{"text", "number", "port", "0, 1", "address", "addresses", "names"};
    for (const auto& row : model::mmm_directives()) {
        if (!row.taken_over) {
            continue;
        }
        auto section = model::mmm_entry_name(row.section, "", "");
        for (const auto& each : model::mmm_parameters()) {
            if (each.directive == row.name && !each.section_name.empty()) {
                section += cat(" ", each.section_name);
            }
        }
        constexpr std::array units{"", "time (s)", "time (ms)"};
        const auto values =
            row.unit != model::MmmUnit::none     ? units.at(static_cast<std::size_t>(row.unit))
            : row.type == model::MmmType::choice ? join(split(row.choices), ", ")
                                                 : types.at(static_cast<std::size_t>(row.type));
        const auto [usual, meaning] = effect_of(row);
        table += markdown_row({section, as_code(row.name), values, as_code(usual), meaning});
    }
    expect_reference("cluster.conf", table);
}

TEST(TheReference, ListsEachMetric)
{
    expect_reference("metrics", model::metric_table());
}

} // namespace
} // namespace mmm
