// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/held_commits.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/server_version.h"

#include <algorithm>
#include <optional>

namespace mmm::db {

namespace {

/// The variables of one family: a group of commits waits for `time` microseconds, or until it has
/// `count` members.
struct GroupDelay {
    std::string_view time;
    std::string_view count;
    std::string_view never_full;
};

std::optional<GroupDelay> group_delay_of(const Connection& connection)
{
    if (model::is_mariadb(connection.server_version())) {
        return GroupDelay{"binlog_commit_wait_usec", "binlog_commit_wait_count", "1000000"};
    }
    if (!model::version_has(connection.server_version(), model::Capability::group_commit_delay)) {
        return std::nullopt;
    }
    return GroupDelay{
        "binlog_group_commit_sync_delay", "binlog_group_commit_sync_no_delay_count", "0"};
}

/// `entry` is the text of one transaction: "1234, ACTIVE (PREPARED) 0 sec\n..., undo log entries
/// 1".
void count_transaction(std::string_view entry, model::ShortTransactions& seen)
{
    const auto has = [](std::string_view text, std::string_view words) {
        return text.contains(words);
    };
    const auto head = entry.substr(0, entry.find('\n'));
    const bool is_short = has(head, " 0 sec") || has(head, " 1 sec");
    if (!has(head, ", ACTIVE ") || !is_short || !has(entry, ", undo log entries ")) {
        return;
    }
    if (has(head, "(PREPARED)")) {
        seen.span_statements |= has(to_lower(entry), "\ncommit");
    } else {
        ++seen.unfinished;
        seen.span_statements |= !has(entry, "\nmysql tables in use");
    }
}

std::vector<std::string_view> transaction_entries(std::string_view status)
{
    constexpr std::string_view mark = "\n---TRANSACTION ";
    std::vector<std::string_view> entries;
    for (auto at = status.find(mark); at != std::string_view::npos;) {
        const auto begin = at + mark.size();
        at = status.find(mark, begin);
        entries.push_back(status.substr(begin, std::min(at, status.size()) - begin));
    }
    return entries;
}

template<typename Number>
std::optional<Number> number_behind(std::string_view text, std::string_view words)
{
    const auto at = text.find(words);
    const auto rest = at == std::string_view::npos ? "" : text.substr(at + words.size());
    return parse_number<Number>(rest.substr(0, rest.find_first_of(", \n")));
}

/// Not by INNODB_TRX: that table stays as it is while somebody reads it ten times a second.
Result<std::string> read_innodb_status(Connection& connection)
{
    const auto status = connection.query("SHOW ENGINE INNODB STATUS");
    if (!status) {
        return Error(status.error()).during("looking for open transactions");
    }
    return status->text(0, "Status");
}

} // namespace

model::ShortTransactions short_transactions_in(std::string_view status)
{
    model::ShortTransactions seen;
    for (const auto entry : transaction_entries(status)) {
        count_transaction(entry, seen);
    }
    return seen;
}

std::vector<model::UnfinishedTransaction> unfinished_transactions_in(std::string_view status)
{
    std::vector<model::UnfinishedTransaction> found;
    for (const auto entry : transaction_entries(status)) {
        // One that commits is "ACTIVE (PREPARED) 0 sec".
        const auto age =
            number_behind<std::uint32_t>(entry.substr(0, entry.find('\n')), ", ACTIVE ");
        const auto session = number_behind<std::uint64_t>(entry, " thread id ");
        if (age && session) {
            found.push_back(
                {.session = *session,
                 .age = std::chrono::seconds(*age),
                 .has_changes = entry.contains(", undo log entries "),
                 .is_between_statements = !entry.contains("\nmysql tables in use"),
                 .only_reads = number_behind<unsigned>(entry, ", locked ") == 0U &&
                               number_behind<unsigned>(entry, "\nmysql tables in use ") > 0U &&
                               !entry.contains(", undo log entries ")});
        }
    }
    return found;
}

Result<model::ShortTransactions> read_short_transactions(Connection& connection)
{
    const auto status = read_innodb_status(connection);
    RETURN_IF_ERROR(status);
    return short_transactions_in(*status);
}

Result<std::vector<model::UnfinishedTransaction>>
read_unfinished_transactions(Connection& connection)
{
    const auto status = read_innodb_status(connection);
    RETURN_IF_ERROR(status);
    return unfinished_transactions_in(*status);
}

Result<> hold_commits(Connection& connection, std::chrono::milliseconds time)
{
    const auto delay = group_delay_of(connection);
    if (!delay) {
        return Error{Errc::unsupported, "this version of the server cannot delay commits"};
    }
    // The session remembers the site's values at the first call.
    auto done = connection.execute(
        cat("SET @mmm_time=CAST(IFNULL(@mmm_time, @@global.",
            delay->time,
            ") AS UNSIGNED), @mmm_count=CAST(IFNULL(@mmm_count, @@global.",
            delay->count,
            ") AS UNSIGNED), GLOBAL ",
            delay->time,
            "=",
            std::chrono::microseconds(time).count(),
            ", GLOBAL ",
            delay->count,
            "=",
            delay->never_full));
    return done ? std::move(done) : std::move(done).error().during("delaying commits");
}

Result<> refuse_new_writers(Connection& connection)
{
    return connection.execute("SET GLOBAL TRANSACTION READ ONLY");
}

Result<> release_commits(Connection& connection)
{
    const auto delay = group_delay_of(connection);
    if (!delay) {
        return {};
    }
    auto done = connection.execute("SET GLOBAL TRANSACTION READ WRITE");
    done =
        done ? connection.execute(cat(
                   "SET GLOBAL ", delay->time, "=@mmm_time, GLOBAL ", delay->count, "=@mmm_count"))
             : std::move(done);
    return done ? std::move(done) : std::move(done).error().during("ending the delay of commits");
}

} // namespace mmm::db
