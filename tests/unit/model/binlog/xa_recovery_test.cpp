// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/binlog/binlog_event.h"
#include "lib/model/binlog/xa_recovery.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using Verb = LoggedXa::Verb;

constexpr const char* first_xid = "X'61',X'',1";
constexpr const char* second_xid = "X'62',X'',1";

/// Its checksum is digits, which could be taken for the end of an xid.
std::string checked_event(unsigned type, const std::string& body)
{
    const auto size = event_head_size + body.size() + event_checksum_size;
    return cat(bytes_of({.type = type, .size = static_cast<std::uint32_t>(size)}), body, "1234");
}

std::string query_event(const std::string& statement)
{
    return checked_event(event_type::query, cat(std::string(14, '\0'), statement));
}

std::string format_event()
{
    return checked_event(15, "format\1");
}

std::string changed_rows()
{
    return cat(
        checked_event(event_type::table_map, "t"), checked_event(event_type::write_rows, "r"));
}

std::string logged_prepare(const std::string& xid, const std::string& changes = changed_rows())
{
    return cat(
        checked_event(event_type::mariadb_gtid, "gtid"),
        checked_event(event_type::annotate_rows, "INSERT"),
        changes,
        query_event(cat("XA END ", xid)),
        checked_event(event_type::xa_prepare, std::string(1, '\0')));
}

std::string logged_end(const std::string& verb, const std::string& xid)
{
    return cat(
        checked_event(event_type::mariadb_gtid, "gtid"), query_event(cat("XA ", verb, " ", xid)));
}

XaRepair repair_of(const std::vector<std::string>& prepared, const std::vector<std::string>& files)
{
    XaRecovery recovery(prepared);
    for (const auto& events : files) {
        const auto bytes = cat(log_magic, format_event(), events);
        EXPECT_TRUE(recovery.read(bytes));
    }
    return recovery.repair();
}

TEST(AnXaTransaction, IsLeftAloneWhereLogAndInnodbAgree)
{
    const auto repair = repair_of(
        {second_xid},
        {logged_prepare(first_xid), logged_end("COMMIT", first_xid) + logged_prepare(second_xid)});
    EXPECT_THAT(repair.statements, IsEmpty());
    EXPECT_THAT(repair.unknown, IsEmpty());
}

TEST(AnXaTransaction, EndsAsTheLogHasIt)
{
    const auto repair = repair_of(
        {first_xid, second_xid},
        {logged_prepare(first_xid),
         logged_end("COMMIT", first_xid) + logged_end("ROLLBACK", second_xid)});
    EXPECT_THAT(
        repair.statements,
        ElementsAre(
            XaRepetition{Verb::commit, first_xid}, XaRepetition{Verb::roll_back, second_xid}));
    EXPECT_THAT(repair.unknown, IsEmpty());
}

TEST(AnXaTransaction, IsPreparedAgainFromItsRowsWhenTheOthersHaveEnded)
{
    const auto repair =
        repair_of({second_xid}, {logged_end("COMMIT", second_xid) + logged_prepare(first_xid)});
    EXPECT_THAT(
        repair.statements,
        ElementsAre(
            XaRepetition{Verb::commit, second_xid},
            XaRepetition{Verb::prepare, first_xid, format_event(), changed_rows()}));
}

TEST(AnXaTransaction, IsUnknownIfTheLogLacksItOrItsRows)
{
    const auto repair = repair_of(
        {first_xid}, {logged_prepare(second_xid, query_event("INSERT INTO t VALUES (1)"))});
    EXPECT_THAT(repair.statements, IsEmpty());
    EXPECT_THAT(repair.unknown, ElementsAre(first_xid, second_xid));
}

TEST(AnXaTransaction, IsUnknownIfItsXidIsUsedAgainAndAgain)
{
    const auto once = logged_prepare(first_xid) + logged_end("COMMIT", first_xid);
    const auto repair = repair_of({first_xid}, {once + once});
    EXPECT_THAT(repair.statements, IsEmpty());
    EXPECT_THAT(repair.unknown, ElementsAre(first_xid));
}

TEST(AnXaTransaction, IsNotNamedByOtherText)
{
    const auto repair = repair_of({}, {logged_prepare("X'61',X'',1; DROP DATABASE shop")});
    EXPECT_THAT(repair.statements, IsEmpty());
}

TEST(ACommitWithoutAnXid, PutsItsTablesInDoubt)
{
    const auto change = [](const std::string& table, const std::string& end) {
        const auto names = cat('\3', "app", '\0', static_cast<char>(table.size()), table, '\0');
        return cat(
            checked_event(event_type::mariadb_gtid, "gtid"),
            checked_event(event_type::table_map, std::string(8, '\0') + names),
            checked_event(event_type::write_rows, "r"),
            end);
    };
    const auto bytes =
        cat(log_magic,
            format_event(),
            change("paid", query_event("COMMIT")),
            change("orders", checked_event(event_type::xid, "xid")),
            logged_prepare(first_xid));
    EXPECT_THAT(tables_without_xid(bytes).value_or({}), ElementsAre(LoggedTable{"app", "paid"}));
}

} // namespace
} // namespace mmm::model
