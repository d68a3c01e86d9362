// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/schema_comparison.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/model/server/privileges.h"
#include "lib/tools/adapters/catalog_queries.h"
#include "lib/tools/adapters/dump_questions.h"
#include "lib/tools/compare/table_comparison.h"
#include "lib/tools/model/copies/work_progress.h"

#include <algorithm>
#include <map>
#include <set>

namespace mmm::control {
namespace {

using model::SchemaObject;

class SchemaComparison {
public:
    SchemaComparison(
        ComparedServer& reference,
        std::vector<ComparedHost>& hosts,
        const std::vector<std::string>& patterns,
        const model::TablesInDoubt& in_doubt,
        const CompareMonitor& monitor)
        : reference_(reference)
        , hosts_(hosts)
        , patterns_(patterns)
        , unused_patterns_(patterns)
        , in_doubt_(in_doubt)
        , monitor_(monitor)
    {
        const bool is_uniform = std::ranges::all_of(
            hosts, [&](const ComparedHost& host) { return has_same_version(host); });
        json_ = is_uniform && db::has_json_sizes(reference.rows) ? model::JsonChecksum::typed
                                                                 : model::JsonChecksum::text;
    }

    Result<> run()
    {
        const auto own = db::read_schemas(reference_.rows);
        RETURN_IF_ERROR(own);
        std::set<std::string> schemas(own->begin(), own->end());
        for (auto& host : hosts_) {
            const auto theirs = db::read_schemas(host.server.rows);
            if (theirs) {
                schemas.insert(theirs->begin(), theirs->end());
            } else {
                give_up(host, theirs.error());
            }
        }
        const auto doubted = list_tables_in_doubt();
        RETURN_IF_ERROR(doubted);
        for (const auto& schema : schemas) {
            if (is_wanted(schema) && in_doubt_.are_all) {
                estimate_rows(schema);
            }
        }
        for (const auto& schema : schemas) {
            if (!is_wanted(schema)) {
                std::ranges::for_each(
                    hosts_, [](ComparedHost& host) { host.found.covers_crash = false; });
            } else if (!patterns_.empty() || in_doubt_.has_definitions_of(schema)) {
                compare_schema(schema, {});
            } else if (doubted->contains(schema)) {
                compare_schema(schema, doubted->at(schema));
            }
        }
        if (!unused_patterns_.empty() && std::ranges::none_of(hosts_, &ComparedHost::has_ended)) {
            return Error{
                Errc::bad_parameter,
                cat("the account sees no schema or table ",
                    join(unused_patterns_, ", "),
                    "; check the spelling, and the account's privileges")};
        }
        return {};
    }

private:
    [[nodiscard]] bool is_wanted(const std::string& schema) const
    {
        return patterns_.empty() || std::ranges::any_of(patterns_, [&](const std::string& pattern) {
                   return cat(pattern, ".").starts_with(cat(schema, "."));
               });
    }

    /// By schema. This opens no table, so it is quick with many thousands of them.
    Result<std::map<std::string, std::vector<std::string>>> list_tables_in_doubt()
    {
        std::map<std::string, std::vector<std::string>> doubted;
        if (in_doubt_.are_all) {
            return doubted;
        }
        RETURN_IF_ERROR(reference_.rows.for_each_row(
            "SELECT TABLE_SCHEMA, TABLE_NAME, ENGINE, TABLE_TYPE FROM information_schema.TABLES"
            " WHERE TABLE_SCHEMA NOT IN ('information_schema', 'performance_schema', 'mysql', "
            "'sys')",
            [&](const db::Rows::Row& row) {
                const model::StoredTable table{
                    .name = {row.at(0).value_or(""), row.at(1).value_or("")},
                    .engine = row.at(2).value_or(""),
                    .is_sequence = row.at(3) == "SEQUENCE"};
                if (in_doubt_.has(table)) {
                    doubted[table.name.schema].push_back(table.name.name);
                }
                return Result<>();
            }));
        return doubted;
    }

    /// Only for the lines of progress, which can do without.
    void estimate_rows(const std::string& schema)
    {
        const auto rows = reference_.rows.query(
            cat("SELECT TABLE_NAME AS name, TABLE_ROWS AS n FROM information_schema.TABLES"
                " WHERE TABLE_TYPE NOT LIKE '%VIEW' AND TABLE_SCHEMA = ",
                reference_.rows.quoted(schema)));
        for (std::size_t row = 0; rows && row < rows->size(); ++row) {
            if (model::is_selected(patterns_, {schema, rows->text(row, "name")})) {
                expected_rows_ += parse_number<std::uint64_t>(rows->text(row, "n")).value_or(0);
            }
        }
    }

    [[nodiscard]] bool has_same_version(const ComparedHost& host) const
    {
        return model::series_of_version(host.server.rows.server_version()) ==
               model::series_of_version(reference_.rows.server_version());
    }

    static void give_up(ComparedHost& host, const Error& error)
    {
        host.has_ended = true;
        host.found.covers_crash = false;
        host.found.omissions.push_back(
            {std::nullopt,
             cat(host.found.equal.empty() ? "" : "the remaining tables: ", error.message)});
    }

    bool selects(const SchemaObject& object)
    {
        std::erase_if(unused_patterns_, [&](const std::string& pattern) {
            return model::is_selected({pattern}, object.name);
        });
        return model::is_selected(patterns_, object.name);
    }

    /// `only` names some tables, or is empty for the whole schema.
    void compare_schema(const std::string& schema, const std::vector<std::string>& only)
    {
        monitor_.tell(cat(schema, ": definitions"));
        const auto catalog = db::read_catalog(reference_.rows, schema, only);
        // For each table, the hosts that have the same columns.
        std::map<model::TableName, std::vector<ComparedHost*>> readers;
        for (auto& host : hosts_) {
            if (host.has_ended) {
                continue;
            }
            const auto tables =
                catalog ? compare_catalogs(host, schema, only, *catalog) : catalog.error();
            if (!tables) {
                give_up(host, tables.error());
            }
            for (const auto& name : tables.value_or({})) {
                readers[name].push_back(&host);
            }
        }
        for (const auto& [name, hosts] : readers) {
            if (const auto& table = catalog->tables.at(name); in_doubt_.has(table)) {
                compare_rows(table, hosts);
            }
        }
    }

    /// A definition counts as different if the reference had the same one before the host caught
    /// up and afterwards. Returns the tables whose rows can be compared.
    Result<std::vector<model::TableName>> compare_catalogs(
        ComparedHost& host,
        const std::string& schema,
        const std::vector<std::string>& only,
        const model::Catalog& wanted)
    {
        RETURN_IF_ERROR(let_catch_up(reference_, host.server, monitor_));
        const auto own = db::read_catalog(host.server.rows, schema, only);
        RETURN_IF_ERROR(own);
        const auto differences = model::compare_definitions(wanted, *own, has_same_version(host));
        const auto again =
            differences.empty() ? Result(wanted) : db::read_catalog(reference_.rows, schema, only);
        RETURN_IF_ERROR(again);
        const auto changed = model::compare_definitions(wanted, *again, true);

        for (const auto& [object, what] : differences) {
            const bool is_on_both =
                wanted.objects.contains(object) && own->objects.contains(object);
            if (!selects(object)) {
                continue;
            }
            if (changed.contains(object) || (!is_on_both && !stays_one_sided(host, object))) {
                host.found.omissions.push_back(
                    {object, "its definition was changed during the comparison"});
                leave_out(host.found, {.name = object.name, .engine = ""});
            } else if (reference_.missing_privileges != host.server.missing_privileges) {
                host.found.omissions.push_back(
                    {object, "the account sees other parts of it on the two servers"});
            } else {
                host.found.differences.push_back({object, what});
            }
        }
        return sort_tables(host.found, wanted, *own, differences);
    }

    /// An application may create a table and drop it again at any time, even between two looks.
    bool stays_one_sided(ComparedHost& host, const SchemaObject& object)
    {
        if (object.kind != "table" || host.server.is_apart) {
            return true;
        }
        const auto has_table = [&](ComparedServer& server) {
            return server.rows.query(cat("SHOW CREATE TABLE ", model::sql_name(object.name)))
                .has_value();
        };
        constexpr int looks = 3;
        for (int look = 0; look < looks; ++look) {
            const bool before = has_table(reference_);
            if (!let_catch_up(reference_, host.server, monitor_) ||
                has_table(host.server) == before || has_table(reference_) != before) {
                return false;
            }
        }
        return true;
    }

    std::vector<model::TableName> sort_tables(
        model::HostComparison& found,
        const model::Catalog& wanted,
        const model::Catalog& own,
        const std::map<SchemaObject, std::string>& differences)
    {
        std::vector<model::TableName> readable;
        for (const auto& [object, definition] : wanted.objects) {
            const auto table =
                object.kind == "table" ? wanted.tables.find(object.name) : wanted.tables.end();
            const bool has_rows = table != wanted.tables.end() && table->second.has_own_rows();
            const auto theirs = own.tables.find(object.name);
            if (!selects(object)) {
                if (has_rows) {
                    leave_out(found, table->second);
                }
            } else if (
                has_rows && theirs != own.tables.end() &&
                theirs->second.columns == table->second.columns &&
                (!differences.contains(object) || theirs->second.key == table->second.key)) {
                readable.push_back(object.name);
            } else if (!differences.contains(object) && has_rows) {
                found.omissions.push_back(
                    {object, "its columns are generated differently on the two servers"});
            } else if (!differences.contains(object)) {
                found.equal.insert(object.to_text());
            }
        }
        return readable;
    }

    void compare_rows(const model::StoredTable& table, std::vector<ComparedHost*> hosts)
    {
        std::vector<TableOutcome> outcomes;
        for (auto* host : hosts) {
            if (!host->has_ended && monitor_.is_interrupted()) {
                give_up(*host, interruption());
            }
        }
        std::erase_if(hosts, [](const ComparedHost* host) { return host->has_ended; });
        outcomes.reserve(hosts.size());
        for (auto* host : hosts) {
            outcomes.push_back({&host->server});
        }
        const auto tell_rows = [&, earlier = done_rows_](std::uint64_t rows) {
            const auto seconds = static_cast<std::uint64_t>(uptime_ms() - began_ms_) / 1000;
            monitor_.tell(
                cat(SchemaObject{table.name}.to_text(),
                    ": ",
                    rows,
                    " rows; in all ",
                    model::rows_progress_text(earlier + rows, expected_rows_, seconds)));
        };
        compare_table(reference_, table, json_, monitor_, tell_rows, outcomes);
        done_rows_ +=
            outcomes.empty() ? 0 : std::ranges::max(outcomes, {}, &TableOutcome::rows).rows;
        for (std::size_t i = 0; i < hosts.size(); ++i) {
            note_outcome(*hosts[i], table, outcomes[i]);
        }
    }

    void leave_out(model::HostComparison& found, const model::StoredTable& table) const
    {
        found.covers_crash = found.covers_crash && !in_doubt_.is_of_crash(table);
        found.covers_memory = found.covers_memory && table.engine != "MEMORY";
    }

    void
    note_outcome(ComparedHost& host, const model::StoredTable& table, TableOutcome& outcome) const
    {
        const SchemaObject object{table.name};
        auto& found = host.found;
        if (outcome.omission.empty() && table.versioning == model::Versioning::by_transaction) {
            outcome.omission = "its history has transaction ids, which are each server's own";
        }
        if (!outcome.runs.empty() || !outcome.difference.empty()) {
            found.differences.push_back(
                {object, outcome.difference, std::move(outcome.runs), outcome.has_fewer_rows});
        }
        if (!outcome.omission.empty()) {
            found.omissions.push_back({object, outcome.omission});
            leave_out(found, table);
        }
        found.rows += outcome.rows;
        if (outcome.end) {
            give_up(host, *outcome.end);
        } else if (outcome.omission.empty()) {
            ++found.tables;
            if (!std::ranges::contains(found.differences, object, &model::DataDifference::object)) {
                found.equal.insert(object.to_text());
            }
        }
    }

    ComparedServer& reference_;
    std::vector<ComparedHost>& hosts_;
    const std::vector<std::string>& patterns_;
    std::vector<std::string> unused_patterns_;
    const model::TablesInDoubt& in_doubt_;
    const CompareMonitor& monitor_;
    model::JsonChecksum json_ = model::JsonChecksum::text;
    std::int64_t began_ms_ = uptime_ms();
    std::uint64_t expected_rows_ = 0;
    std::uint64_t done_rows_ = 0;
};

} // namespace

Result<> compare_schemas(
    ComparedServer& reference,
    std::vector<ComparedHost>& hosts,
    const std::vector<std::string>& patterns,
    const model::TablesInDoubt& in_doubt,
    const CompareMonitor& monitor)
{
    return SchemaComparison(reference, hosts, patterns, in_doubt, monitor).run();
}

} // namespace mmm::control
