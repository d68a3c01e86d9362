// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/compare/comparison_report.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/format.h"
#include "lib/base/json.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>

namespace mmm::model {
namespace {

std::string counted(std::uint64_t count, std::string_view thing)
{
    return cat(count, " ", thing, count == 1 ? "" : "s");
}

std::string report_line(std::string_view text)
{
    return cat("  ", printable(text), "\n");
}

std::string run_text(const RowRun& run)
{
    constexpr std::array faults{" with other values", " missing", " only on this host"};
    return cat(
        run.first,
        run.rows == 1 ? "" : cat(" to ", run.last),
        ": ",
        counted(run.rows, "row"),
        faults.at(static_cast<std::size_t>(run.fault)));
}

std::string difference_lines(const DataDifference& difference)
{
    constexpr std::size_t most_runs = 10;
    const auto name = difference.object.to_text();
    std::string text;
    for (std::size_t i = 0; i < std::min(difference.runs.size(), most_runs); ++i) {
        text += report_line(cat(name, ": ", run_text(difference.runs[i])));
    }
    if (difference.runs.size() > most_runs) {
        text += report_line(
            cat(name,
                ": and ",
                counted(difference.runs.size() - most_runs, "more range"),
                "; --json lists them"));
    }
    return difference.what.empty() ? text : text + report_line(cat(name, " ", difference.what));
}

std::string host_lines(const ComparisonReport& report, const HostComparison& host)
{
    constexpr std::array verdicts{"equal to ", "differs from ", "not fully compared with "};
    auto text =
        cat(host.host,
            ": ",
            verdicts.at(static_cast<std::size_t>(host.result())),
            report.reference,
            " (",
            counted(host.tables, "table"),
            ", ",
            counted(host.rows, "row"),
            ")\n");
    for (const auto& difference : host.differences) {
        text += difference_lines(difference);
    }
    for (const auto& [object, reason] : host.omissions) {
        text +=
            report_line(cat("not compared: ", object ? cat(object->to_text(), ": ") : "", reason));
    }
    if (host.is_apart && !host.differences.empty()) {
        text += report_line(
            cat(host.host,
                host.has_stopped ? " has stopped replicating" : " is quarantined",
                ", so later changes on ",
                report.reference,
                " are among these"));
    }
    return text;
}

std::string comparison_verdict(const ComparisonReport& report)
{
    std::vector<std::string> names;
    for (const auto& host : report.hosts) {
        if (host.result() == report.result()) {
            names.push_back(host.host);
        }
    }
    const auto hosts = join(names, ", ");
    switch (report.result()) {
    case DataResult::equal:
        return cat(
            "OK: ",
            report.is_limited ? "These tables" : "All tables",
            " on ",
            hosts,
            " equal those of ",
            report.reference,
            ".");
    case DataResult::incomplete:
        return cat("UNKNOWN: No difference was found, but parts of ", hosts, " were not compared.");
    case DataResult::differs:
        break;
    }
    if (report.is_among_peers) {
        return formatted(
            "ERROR: The data of {} differs from {}. There is no writer, so either side may be "
            "right.\nNext: look at these rows on both servers; mmm_control why shows how to "
            "promote the better host",
            hosts,
            report.reference);
    }
    if (names.size() > 1 && std::ranges::all_of(report.hosts, &HostComparison::has_stopped)) {
        return cat(
            "ERROR: The data of ",
            hosts,
            " differs from ",
            report.reference,
            ".\nNext: look at these rows on all servers. Where the replicas agree, and no later "
            "write explains the difference, correct ",
            report.reference,
            " with sql_log_bin=0");
    }
    const bool is_all = names.size() == report.hosts.size();
    return cat(
        "ERROR: The data of ",
        hosts,
        " differs from ",
        report.reference,
        ".\nNext: look at these rows on both servers, and save what you need. If ",
        report.reference,
        " is right: ",
        report.is_standby && is_all ? "mmm_site fill --discard"
                                    : cat("mmm_clone ", names.size() == 1 ? hosts : "HOST"));
}

Json object_json(const std::optional<SchemaObject>& object, Json::Members more)
{
    Json::Members members{
        {"kind", object ? Json(object->kind) : Json()},
        {"schema", object ? Json(object->name.schema) : Json()},
        {"name", object ? Json(object->name.name) : Json()}};
    members.append_range(more);
    return Json::object(members);
}

Json host_comparison_json(const HostComparison& host)
{
    const auto run_json = [](const RowRun& run) {
        constexpr std::array faults{"changed", "missing", "extra"};
        return Json::object(
            {{"fault", faults.at(static_cast<std::size_t>(run.fault))},
             {"first", run.first},
             {"last", run.last},
             {"rows", run.rows}});
    };
    const auto difference_json = [&](const DataDifference& each) {
        return object_json(
            each.object,
            {{"text", Json::text_or_null(each.what)},
             {"ranges", Json::array(each.runs, run_json)}});
    };
    const auto omission_json = [](const Omission& each) {
        return object_json(each.object, {{"reason", each.reason}});
    };
    return Json::object(
        {{"host", host.host},
         {"result", to_text(host.result())},
         {"quarantined", host.is_apart && !host.has_stopped},
         {"tables", host.tables},
         {"rows", host.rows},
         {"differences", Json::array(host.differences, difference_json)},
         {"not_compared", Json::array(host.omissions, omission_json)}});
}

/// True if the host has nothing that the reference lacks, apart from tables that it cannot read.
bool is_only_worse(const HostComparison& host)
{
    const auto only_lacks = [](const DataDifference& difference) {
        const auto is_missing = [](const RowRun& run) { return run.fault == RowFault::missing; };
        return difference.runs.empty() ? difference.has_fewer_rows
                                       : std::ranges::all_of(difference.runs, is_missing);
    };
    return std::ranges::all_of(host.differences, only_lacks) &&
           std::ranges::all_of(
               host.omissions, [](const Omission& each) { return each.object.has_value(); });
}

} // namespace

DataResult HostComparison::result() const
{
    if (!differences.empty()) {
        return DataResult::differs;
    }
    return omissions.empty() ? DataResult::equal : DataResult::incomplete;
}

DataResult ComparisonReport::result() const
{
    for (const auto worst : {DataResult::differs, DataResult::incomplete}) {
        if (std::ranges::contains(hosts, worst, &HostComparison::result)) {
            return worst;
        }
    }
    return DataResult::equal;
}

bool is_selected(const std::vector<std::string>& patterns, const TableName& name)
{
    return patterns.empty() || contains(patterns, name.schema) ||
           contains(patterns, cat(name.schema, ".*")) ||
           contains(patterns, cat(name.schema, ".", name.name));
}

std::string comparison_text(const ComparisonReport& report)
{
    std::string text;
    for (const auto& host : report.hosts) {
        text += host_lines(report, host);
    }
    for (const auto& warning : report.warnings) {
        text += cat("# Warning: ", warning, "\n");
    }
    return text + comparison_verdict(report);
}

std::string comparison_json(const ComparisonReport& report)
{
    return Json::object({{"reference", report.reference},
                         {"result", to_text(report.result())},
                         {"time", report.began_at},
                         {"seconds", report.seconds},
                         {"warnings", report.warnings},
                         {"hosts", Json::array(report.hosts, host_comparison_json)}})
        .compact();
}

void TablesInDoubt::add(
    const std::optional<LastComparison>& comparison,
    const std::optional<UncheckedTables>& crash,
    const std::optional<TableFileNames>& list)
{
    if (crash) {
        are_those_without_transactions =
            are_those_without_transactions || (!crash->tables.empty() && !list);
        listed.insert_range(list.value_or(TableFileNames()));
        are_sequences = are_sequences || crash->has_sequences;
        are_those_in_memory = are_those_in_memory || !crash->emptied.empty();
        is_xa = is_xa || crash->has_unknown_xa;
        altered.insert_range(crash->altered);
        are_all = are_all || crash->was_unsynced;
    }
    if (comparison && comparison->result == DataResult::differs) {
        named.append_range(comparison->differing);
        are_all = are_all || comparison->has_more || comparison->has_reused_gtids;
        // Whoever ends such a transaction by hand may commit what the writer has rolled back.
        if (contains(named, prepared_xa_object().to_text())) {
            is_xa = true;
            are_all = true;
        }
    }
}

bool TablesInDoubt::has(const StoredTable& table) const
{
    return are_all || is_of_crash(table) || (are_those_in_memory && table.engine == "MEMORY") ||
           contains(named, SchemaObject{table.name}.to_text());
}

bool TablesInDoubt::has_definitions_of(const std::string& schema) const
{
    const auto prefix = table_file_named(schema, "").value_or("");
    return are_all || !named.empty() || std::ranges::any_of(altered, [&](const std::string& file) {
               return file == further_tables || cat(file, ".").starts_with(prefix) ||
                      cat(file, ".").starts_with(cat(schema, "."));
           });
}

bool TablesInDoubt::is_of_crash(const StoredTable& table) const
{
    const auto& [schema, name] = table.name;
    // The binary log gives the names as they are, and the data directory in its own spelling.
    const bool was_altered = altered.contains(further_tables) ||
                             altered.contains(cat(schema, ".", name)) ||
                             may_have_table(altered, schema, name);
    const bool is_unsafe = are_those_without_transactions || may_have_table(listed, schema, name);
    return was_altered || (is_unsafe && table.lacks_transactions()) ||
           (are_sequences && table.is_sequence);
}

std::vector<HostComparison> agreeing_peers(const std::vector<HostComparison>& peers)
{
    std::vector<HostComparison> agreeing;
    for (const auto& peer : peers) {
        if (peer.covers_crash && peer.differences.empty()) {
            agreeing.push_back(peer);
        } else if (!peer.is_in_doubt || !(peer.has_stopped || is_only_worse(peer))) {
            return {};
        }
    }
    return agreeing;
}

SchemaObject prepared_xa_object()
{
    return {{"transactions", ""}, "prepared XA"};
}

std::optional<UncheckedTables> doubts_after_comparison(
    const UncheckedTables& before,
    const ComparisonReport& report,
    const std::vector<HostComparison>& found)
{
    const auto ends_crash = [&](const HostComparison& host) {
        return host.covers_crash &&
               (!before.was_unsynced || (!report.is_limited && host.omissions.empty()));
    };
    if (!std::ranges::all_of(found, ends_crash)) {
        return before;
    }
    if (before.emptied.empty() || std::ranges::all_of(found, &HostComparison::covers_memory)) {
        return std::nullopt;
    }
    return UncheckedTables{.at = before.at, .tables = {}, .emptied = before.emptied};
}

std::optional<LastComparison> comparison_to_record(
    const std::optional<LastComparison>& before,
    const ComparisonReport& report,
    const HostComparison& host)
{
    constexpr std::size_t most_names = 10;
    const bool is_whole =
        !report.is_limited && std::ranges::all_of(host.omissions, [](const Omission& each) {
            return each.object.has_value();
        });
    const bool differed = before && before->result == DataResult::differs;
    const bool has_news = !host.differences.empty() || is_whole ||
                          (!host.equal.empty() && (differed || !report.is_limited));
    if (host.is_apart || !has_news) {
        return before;
    }
    LastComparison after{report.began_at, report.reference};
    auto& names = after.differing;
    for (const auto& difference : host.differences) {
        if (auto name = difference.object.to_text(); !contains(names, name)) {
            names.push_back(std::move(name));
        }
    }
    for (const auto& name : differed ? before->differing : std::vector<std::string>()) {
        const bool is_omitted = std::ranges::any_of(host.omissions, [&](const Omission& each) {
            return each.object && each.object->to_text() == name;
        });
        if (!contains(names, name) && !host.equal.contains(name) && (!is_whole || is_omitted)) {
            names.push_back(name);
        }
    }
    after.has_more = names.size() > most_names || (differed && before->has_more && !is_whole);
    names.resize(std::min(names.size(), most_names));
    const bool is_equal = names.empty() && is_whole && host.omissions.empty();
    after.has_reused_gtids = differed && before->has_reused_gtids && !is_equal;
    after.is_inherited = before && before->is_inherited && !is_equal;
    if (!names.empty() || after.has_more || after.has_reused_gtids) {
        after.result = DataResult::differs;
    } else if (is_equal) {
        after.result = DataResult::equal;
    }
    return after;
}

} // namespace mmm::model
