// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/table_comparison.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/tools/compare/gentle_read.h"
#include "lib/tools/compare/memory_refill.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace mmm::control {
namespace {

using model::KeyRange;
using model::RowKey;

/// A range of so many rows is compared row by row.
constexpr std::uint64_t listed_rows = 1000;
constexpr std::uint64_t most_chunk_rows = 500000;
constexpr std::int64_t chunk_time_ms = 250;
constexpr std::uint64_t most_differing_rows = 10000;
constexpr std::uint64_t least_chunk_rows = 100;

struct RangeSum {
    std::uint64_t rows = 0;
    std::string checksum;

    bool operator==(const RangeSum&) const = default;
};

enum class Match { equal, differs, unknown };

class TableComparison {
public:
    TableComparison(
        ComparedServer& reference,
        const model::StoredTable& table,
        model::JsonChecksum json,
        const CompareMonitor& monitor)
        : reference_(reference)
        , table_(table)
        , checksum_(model::row_checksum(table, json))
        , monitor_(monitor)
    {
    }

    void
    run(std::vector<TableOutcome>& outcomes, const std::function<void(std::uint64_t)>& tell_rows)
    {
        KeyRange range;
        std::uint64_t done = 0;
        for (auto chunk_rows = listed_rows;; range.after = range.up_to) {
            std::vector<TableOutcome*> open;
            for (auto& outcome : outcomes) {
                // The first chunk follows the schema's definitions, which the host has had in time.
                if (is_open(outcome) && (range.after.empty() || hold_back(outcome))) {
                    open.push_back(&outcome);
                }
            }
            if (open.empty()) {
                return;
            }
            tell_rows(done);
            if (table_.key.empty() || table_.engine == "MEMORY") {
                compare_in_one_piece(open);
                return;
            }
            auto compared = compare_chunk(range, chunk_rows, open);
            while (has_blocked_clients(compared) && chunk_rows > least_chunk_rows) {
                chunk_rows = std::max(chunk_rows / 8, least_chunk_rows);
                compared = compare_chunk(range, chunk_rows, open);
            }
            if (!compared) {
                std::ranges::for_each(
                    open, [&](TableOutcome* outcome) { fail(*outcome, compared.error()); });
                return;
            }
            if (monitor_.is_gentle) {
                pause_for(std::chrono::milliseconds(2 * std::min(chunk_took_ms_, chunk_time_ms)));
            }
            if (range.up_to.empty()) {
                return;
            }
            done += chunk_rows;
            const auto fitting =
                chunk_rows * chunk_time_ms / static_cast<std::uint64_t>(chunk_took_ms_ + 1);
            chunk_rows =
                std::clamp(fitting, least_chunk_rows, std::min(8 * chunk_rows, most_chunk_rows));
        }
    }

private:
    static bool is_open(const TableOutcome& outcome)
    {
        return !outcome.end && outcome.omission.empty() && outcome.difference.empty();
    }

    static bool has_blocked_clients(const auto& result)
    {
        return !result && result.error().code == Errc::conflict;
    }

    /// An error of this one table leaves the other tables to be compared.
    static void fail(TableOutcome& outcome, const Error& error)
    {
        if (error.code == Errc::query_failed || error.code == Errc::access_denied ||
            error.code == Errc::conflict) {
            outcome.omission = error.message;
        } else {
            outcome.end = error;
        }
    }

    bool hold_back(TableOutcome& outcome)
    {
        const auto caught_up = let_catch_up(reference_, *outcome.host, monitor_);
        outcome.end = caught_up ? std::nullopt : std::optional(caught_up.error());
        return caught_up.has_value();
    }

    [[nodiscard]] std::string
    select_statement(const std::string& values, const std::string& rest) const
    {
        return cat("SELECT ", values, " FROM ", model::all_rows_of(table_), " WHERE ", rest);
    }

    Result<db::Rows>
    select(ComparedServer& server, const std::string& values, const std::string& rest) const
    {
        return query_gently(server, table_, select_statement(values, rest), monitor_);
    }

    [[nodiscard]] std::string sum_statement(const std::string& condition) const
    {
        return select_statement(cat("COUNT(*) AS n, SUM(", checksum_, ") AS sum"), condition);
    }

    static Result<RangeSum> sum_in(const Result<db::Rows>& rows)
    {
        RETURN_IF_ERROR(rows);
        return RangeSum{
            parse_number<std::uint64_t>(rows->text(0, "n")).value_or(0), rows->text(0, "sum")};
    }

    Result<RangeSum> sum_of(ComparedServer& server, const std::string& condition) const
    {
        return sum_in(query_gently(server, table_, sum_statement(condition), monitor_));
    }

    /// The key of the range's row number `count`; the range's own end if it has fewer rows.
    Result<RowKey>
    key_after(ComparedServer& server, const KeyRange& range, std::uint64_t count) const
    {
        const auto rows = select(
            server,
            model::exact_values(table_.key),
            cat(model::range_condition(table_, range),
                " ORDER BY ",
                model::key_order(table_),
                " LIMIT ",
                count - 1,
                ", 1"));
        RETURN_IF_ERROR(rows);
        return rows->empty() ? range.up_to : model::key_in(table_, rows->at(0));
    }

    /// Asks all at the same time, so that few writes come between the answers.
    template<typename Ask>
    static auto ask_all(const std::vector<ComparedServer*>& servers, const Ask& ask)
    {
        std::vector<std::pair<ComparedServer*, decltype(ask(*servers.front()))>> answers;
        answers.reserve(servers.size());
        for (auto* server : servers) {
            answers.push_back({server, {}});
        }
        for_each_in_parallel(answers, [&](auto& answer) { answer.second = ask(*answer.first); });
        return answers;
    }

    /// Sets the range's end. Errors: those of the reference.
    Result<>
    compare_chunk(KeyRange& range, std::uint64_t count, const std::vector<TableOutcome*>& outcomes)
    {
        const auto began_ms = uptime_ms();
        const auto end = key_after(reference_, {range.after}, count);
        RETURN_IF_ERROR(end);
        range.up_to = *end;
        std::vector<ComparedServer*> servers{&reference_};
        for (const auto* outcome : outcomes) {
            servers.push_back(outcome->host);
        }
        const auto condition = model::range_condition(table_, range);
        const auto sums =
            ask_all(servers, [&](ComparedServer& server) { return sum_of(server, condition); });
        chunk_took_ms_ = uptime_ms() - began_ms;
        const auto& wanted = sums.front().second;
        RETURN_IF_ERROR(wanted);
        for (const auto& [server, sum] : sums) {
            if (has_blocked_clients(sum)) {
                return sum.error();
            }
        }
        for (std::size_t i = 0; i < outcomes.size(); ++i) {
            auto& outcome = *outcomes[i];
            const auto& sum = sums[i + 1].second;
            outcome.rows += wanted->rows;
            if (const auto done = sum ? follow_up(outcome, range, *wanted, *sum) : sum.error();
                !done) {
                fail(outcome, done.error());
            }
        }
        return {};
    }

    // NOLINTNEXTLINE(misc-no-recursion): each level has an eighth of the rows
    Result<> follow_up(
        TableOutcome& outcome, const KeyRange& range, const RangeSum& wanted, const RangeSum& found)
    {
        constexpr std::uint64_t parts = 8;
        const auto count = std::max(wanted.rows, found.rows);
        if (wanted == found) {
            return {};
        }
        if (count <= listed_rows) {
            return compare_rows(outcome, range);
        }
        auto& fuller = found.rows > wanted.rows ? *outcome.host : reference_;
        for (KeyRange part{range.after}; is_open(outcome) && hold_back(outcome);
             part.after = part.up_to) {
            const auto end = key_after(fuller, {part.after, range.up_to}, count / parts + 1);
            RETURN_IF_ERROR(end);
            part.up_to = *end;
            const auto condition = model::range_condition(table_, part);
            const auto sums = ask_all({&reference_, outcome.host}, [&](ComparedServer& server) {
                return sum_of(server, condition);
            });
            RETURN_IF_ERROR(sums[0].second);
            RETURN_IF_ERROR(sums[1].second);
            RETURN_IF_ERROR(follow_up(outcome, part, *sums[0].second, *sums[1].second));
            if (part.up_to == range.up_to) {
                break;
            }
        }
        return {};
    }

    Result<std::vector<model::SuspectRow>>
    read_suspects(ComparedServer& host, const KeyRange& range) const
    {
        const auto lists = ask_all(
            {&reference_, &host},
            [&](ComparedServer& server) -> Result<std::vector<model::RowChecksum>> {
                const auto rows = select(
                    server,
                    cat(model::exact_values(table_.key), ", ", checksum_),
                    cat(model::range_condition(table_, range),
                        " ORDER BY ",
                        model::key_order(table_)));
                RETURN_IF_ERROR(rows);
                std::vector<model::RowChecksum> list;
                for (std::size_t row = 0; row < rows->size(); ++row) {
                    list.push_back(
                        {model::key_in(table_, rows->at(row)), rows->at(row).back().value_or("")});
                }
                return list;
            });
        RETURN_IF_ERROR(lists[0].second);
        RETURN_IF_ERROR(lists[1].second);
        return model::find_suspects(*lists[0].second, *lists[1].second);
    }

    Result<> compare_rows(TableOutcome& outcome, const KeyRange& range)
    {
        const auto first = read_suspects(*outcome.host, range);
        RETURN_IF_ERROR(first);
        if (first->empty() || !hold_back(outcome)) {
            return {};
        }
        std::map<RowKey, std::string> earlier;
        for (const auto& row : *first) {
            earlier[row.key] = row.checksums;
        }
        const auto second = read_suspects(*outcome.host, range);
        RETURN_IF_ERROR(second);
        std::vector<model::SuspectRow> differing;
        for (const auto& row : *second) {
            const auto seen = earlier.find(row.key);
            if (seen == earlier.end()) {
                continue; // was equal a moment ago
            }
            // Once the table is known to differ, a row that nobody changes needs no lock.
            const bool is_plain =
                seen->second == row.checksums && !(differing.empty() && outcome.runs.empty());
            const auto match = is_plain ? Match::differs
                                        : prove(
                                              {reference_,
                                               reference_,
                                               *outcome.host,
                                               table_,
                                               model::row_condition(table_, row.key)});
            RETURN_IF_ERROR(match);
            if (*match == Match::unknown) {
                outcome.omission =
                    cat("from ",
                        model::key_label(table_, row.key),
                        " on: that row differs, but ",
                        too_busy(*outcome.host));
                break;
            }
            if (*match == Match::differs) {
                differing.push_back(row);
            }
        }
        note_differing(outcome, differing);
        return {};
    }

    void note_differing(TableOutcome& outcome, const std::vector<model::SuspectRow>& rows) const
    {
        std::ranges::move(model::runs_of(table_, rows), std::back_inserter(outcome.runs));
        std::uint64_t count = 0;
        for (const auto& run : outcome.runs) {
            count += run.rows;
        }
        if (count >= most_differing_rows) {
            outcome.difference =
                cat("differs in ", count, " rows so far; the rest of the table was not read");
        }
    }

    static std::string too_busy(const ComparedServer& host)
    {
        return cat(
            "a client holds its lock, or ",
            host.name,
            " lags too much; compare again at a quieter time");
    }

    /// For a table that cannot be read in ranges.
    void compare_in_one_piece(const std::vector<TableOutcome*>& outcomes)
    {
        std::vector<ComparedServer*> servers{&reference_};
        for (const auto* outcome : outcomes) {
            servers.push_back(outcome->host);
        }
        const auto sums =
            ask_all(servers, [&](ComparedServer& server) { return sum_of(server, "TRUE"); });
        const auto& wanted = sums.front().second;
        for (std::size_t i = 0; i < outcomes.size(); ++i) {
            auto& outcome = *outcomes[i];
            const auto& found = sums[i + 1].second;
            outcome.rows += found.value_or({}).rows;
            outcome.has_fewer_rows = wanted && found && found->rows < wanted->rows;
            // A lagging host may by chance have the rows that the reference has now, such as none.
            const bool is_equal =
                wanted && found && *wanted == *found && !lacks_rows(*outcome.host);
            const auto& first = wanted ? found : wanted;
            if (!first && !has_blocked_clients(first)) {
                fail(outcome, first.error());
            } else if (
                const auto done = is_equal
                                      ? Result<>()
                                      : settle_whole_table(outcome, has_blocked_clients(wanted));
                !done) {
                fail(outcome, done.error());
            }
        }
    }

    [[nodiscard]] bool lacks_rows(const ComparedServer& server) const
    {
        return server.lacks_memory_rows && table_.engine == "MEMORY";
    }

    Result<> settle_whole_table(TableOutcome& outcome, bool is_reference_busy)
    {
        auto& host = *outcome.host;
        const auto stand_in = [&] {
            auto* found = monitor_.find_stand_in();
            return found == nullptr || found->name == host.name ? nullptr : found;
        };
        auto* source = is_reference_busy ? stand_in() : nullptr;
        auto match =
            compare_or_refill({reference_, source != nullptr ? *source : reference_, host, table_});
        if (has_blocked_clients(match) && source == nullptr && stand_in() != nullptr) {
            match = compare_or_refill({reference_, *stand_in(), host, table_});
        }
        RETURN_IF_ERROR(match);
        if (*match == Match::unknown) {
            outcome.omission =
                cat("its checksums differ while clients write, and ", too_busy(host));
        } else if (*match == Match::differs && (lacks_rows(host) || lacks_rows(reference_))) {
            outcome.omission =
                "its rows differ, but a MEMORY table is emptied whenever a server starts";
        } else if (*match == Match::differs) {
            outcome.difference = "has other rows; it has no key by which they could be named";
        }
        return {};
    }

    Result<Match> compare_or_refill(const Alignment& what)
    {
        if (!lacks_rows(what.host) || !monitor_.refills || what.host.is_apart) {
            return prove(what);
        }
        auto match = try_often([&] { return compare_aligned(what); });
        if (!match || *match != Match::differs) {
            return match; // tables that are equal need no privilege to write
        }
        return try_often([&]() -> Result<Match> {
            const auto is_copied = refill_memory_table(what, monitor_);
            RETURN_IF_ERROR(is_copied);
            return *is_copied ? Match::equal : Match::unknown;
        });
    }

    /// A difference takes a host out of service, so it has to show twice.
    Result<Match> prove(const Alignment& what)
    {
        const auto compare = [&] { return try_often([&] { return compare_aligned(what); }); };
        auto match = compare();
        return match && *match == Match::differs ? compare() : match;
    }

    static Result<Match> try_often(const std::function<Result<Match>()>& attempt)
    {
        constexpr int most_tries = 5;
        constexpr std::chrono::milliseconds time_for_clients{300};
        auto match = attempt();
        for (int tries = 1; tries < most_tries && match && *match == Match::unknown; ++tries) {
            pause_for(time_for_clients);
            match = attempt();
        }
        return match;
    }

    Result<Match> compare_aligned(const Alignment& what)
    {
        auto aligned = align_sessions(what, monitor_);
        RETURN_IF_ERROR(aligned);
        if (!*aligned) {
            return Match::unknown;
        }
        const auto sql = sum_statement(what.rows.empty() ? "TRUE" : what.rows);
        const auto sums =
            ask_all({&what.source, &what.host}, [&](ComparedServer& server) -> Result<RangeSum> {
                // Each lock ends with its own read.
                auto session =
                    std::move(&server == &what.host ? (*aligned)->host : (*aligned)->source);
                Result<RangeSum> sum;
                RETURN_IF_ERROR(read_gently(session, table_, monitor_, [&]() -> Result<> {
                    sum = sum_in(session.connection.query(sql));
                    RETURN_IF_ERROR(sum);
                    return {};
                }));
                return sum;
            });
        RETURN_IF_ERROR(sums[0].second);
        RETURN_IF_ERROR(sums[1].second);
        return *sums[0].second == *sums[1].second ? Match::equal : Match::differs;
    }

    ComparedServer& reference_;
    const model::StoredTable& table_;
    std::string checksum_;
    const CompareMonitor& monitor_;
    std::int64_t chunk_took_ms_ = 0;
};

} // namespace

void compare_table(
    ComparedServer& reference,
    const model::StoredTable& table,
    model::JsonChecksum json,
    const CompareMonitor& monitor,
    const std::function<void(std::uint64_t)>& tell_rows,
    std::vector<TableOutcome>& outcomes)
{
    TableComparison(reference, table, json, monitor).run(outcomes, tell_rows);
}

} // namespace mmm::control
