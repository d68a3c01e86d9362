// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/table_comparison.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/in_parallel.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>

namespace mmm::control {
namespace {

using model::KeyRange;
using model::RowKey;

/// A range of so many rows is compared row by row.
constexpr std::uint64_t listed_rows = 1000;
constexpr std::uint64_t most_chunk_rows = 500000;
constexpr std::int64_t chunk_time_ms = 500;
constexpr std::uint64_t most_differing_rows = 10000;
/// For so long a lock may hold up the reference's clients.
constexpr std::chrono::milliseconds longest_lock{1000};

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
            if (const auto compared = compare_chunk(range, chunk_rows, open); !compared) {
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
                std::clamp(fitting, listed_rows / 10, std::min(8 * chunk_rows, most_chunk_rows));
        }
    }

private:
    static bool is_open(const TableOutcome& outcome)
    {
        return !outcome.end && outcome.omission.empty() && outcome.difference.empty();
    }

    /// An error of this one table leaves the other tables to be compared.
    static void fail(TableOutcome& outcome, const Error& error)
    {
        if (error.code == Errc::query_failed || error.code == Errc::access_denied) {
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

    Result<db::Rows>
    select(ComparedServer& server, const std::string& values, const std::string& rest) const
    {
        const auto sql =
            cat("SELECT ", values, " FROM ", model::all_rows_of(table_), " WHERE ", rest);
        // A table without a key is read in one statement, which may take hours.
        auto rows = table_.key.empty() && !is_quick_ ? query_at_length(server, sql, monitor_)
                                                     : server.rows.query(sql);
        return rows ? std::move(rows) : std::move(rows).error().during(cat("on ", server.name));
    }

    Result<RangeSum> sum_of(ComparedServer& server, const std::string& condition) const
    {
        const auto rows =
            select(server, cat("COUNT(*) AS n, SUM(", checksum_, ") AS sum"), condition);
        RETURN_IF_ERROR(rows);
        return RangeSum{
            parse_number<std::uint64_t>(rows->text(0, "n")).value_or(0), rows->text(0, "sum")};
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
        const auto end =
            table_.key.empty() ? RowKey() : key_after(reference_, {range.after}, count);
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
        if (table_.engine == "MEMORY") {
            is_quick_ = true;
            const auto match = compare_locked(*outcome.host, "TRUE");
            RETURN_IF_ERROR(match);
            if (*match != Match::equal) {
                outcome.omission =
                    "its rows differ, but a MEMORY table is emptied whenever a server starts";
            }
            return {};
        }
        if (table_.key.empty()) {
            return compare_whole_table(outcome);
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
            const auto match =
                is_plain ? Match::differs
                         : compare_locked(*outcome.host, model::row_condition(table_, row.key));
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
            " lags by more than a second; compare again at a quieter time");
    }

    /// For a table without a key.
    Result<> compare_whole_table(TableOutcome& outcome)
    {
        is_quick_ = 3 * chunk_took_ms_ < longest_lock.count();
        const auto match =
            is_quick_ ? compare_locked(*outcome.host, "TRUE") : compare_unlocked(*outcome.host);
        RETURN_IF_ERROR(match);
        if (*match == Match::differs) {
            outcome.difference = "has other rows; it has no key by which they could be named";
        } else if (*match == Match::unknown) {
            outcome.omission = "it has no primary key, and its checksums differ while clients "
                               "write; add a key, or compare while nobody writes";
        }
        return {};
    }

    /// A difference counts only if the reference has committed nothing meanwhile.
    Result<Match> compare_unlocked(ComparedServer& host)
    {
        const auto before = reference_.replication->read_facts();
        RETURN_IF_ERROR(before);
        RETURN_IF_ERROR(let_catch_up(reference_, host, monitor_));
        const auto sums = ask_all(
            {&reference_, &host}, [&](ComparedServer& server) { return sum_of(server, "TRUE"); });
        RETURN_IF_ERROR(sums[0].second);
        RETURN_IF_ERROR(sums[1].second);
        const auto after = reference_.replication->read_facts();
        RETURN_IF_ERROR(after);
        if (*sums[0].second == *sums[1].second) {
            return Match::equal;
        }
        return before->binlog_place == after->binlog_place ? Match::differs : Match::unknown;
    }

    /// The session has one lock at a time, and so causes no deadlock.
    Result<Match> compare_locked(ComparedServer& host, const std::string& condition)
    {
        constexpr int most_tries = 5;
        constexpr unsigned lock_wait_timeout = 1205;
        constexpr unsigned deadlock = 1213;
        const bool locks_row = table_.engine == "InnoDB" && !table_.key.empty();
        auto& session = reference_.rows;
        for (int tries = 0; tries < most_tries; ++tries) {
            RETURN_IF_ERROR(let_catch_up(reference_, host, monitor_));
            // If the replica or this program hangs, the server ends the session, and so the lock.
            RETURN_IF_ERROR(session.execute("SET SESSION lock_wait_timeout = 1, wait_timeout = 3"));
            const auto locked = session.execute(
                locks_row ? "BEGIN" : cat("LOCK TABLES ", model::sql_name(table_.name), " READ"));
            auto match = locked ? compare_while_locked(
                                      host, cat(condition, locks_row ? " LOCK IN SHARE MODE" : ""))
                                : locked.error();
            const bool was_in_use = std::ranges::any_of(
                std::array{session.last_error_number(), host.rows.last_error_number()},
                [](unsigned number) { return number == lock_wait_timeout || number == deadlock; });
            RETURN_IF_ERROR(session.execute(locks_row ? "ROLLBACK" : "UNLOCK TABLES"));
            RETURN_IF_ERROR(session.execute(std::string(patient_session)));
            if (match ? *match != Match::unknown : !was_in_use) {
                return match;
            }
        }
        return Match::unknown;
    }

    Result<Match> compare_while_locked(ComparedServer& host, const std::string& condition)
    {
        // MySQL adds a transaction to its GTID set a moment after it has released the locks.
        constexpr std::array pauses{std::chrono::milliseconds(0), std::chrono::milliseconds(50)};
        const auto wanted = sum_of(reference_, condition);
        RETURN_IF_ERROR(wanted);
        const auto deadline = Deadline::after(longest_lock);
        for (const auto pause : pauses) {
            pause_for(pause);
            const auto has_caught_up = wait_for_replica(reference_, host, deadline);
            RETURN_IF_ERROR(has_caught_up);
            if (!*has_caught_up) {
                return Match::unknown;
            }
            const auto found = sum_of(host, condition);
            RETURN_IF_ERROR(found);
            if (*found == *wanted) {
                return Match::equal;
            }
        }
        return Match::differs;
    }

    ComparedServer& reference_;
    const model::StoredTable& table_;
    std::string checksum_;
    const CompareMonitor& monitor_;
    std::int64_t chunk_took_ms_ = 0;
    bool is_quick_ = false; ///< a table without a key was read so fast that it may be locked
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
