// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/cat.h"
#include "lib/model/binlog/binlog_event.h"
#include "lib/model/binlog/binlog_file.h"

#include <gtest/gtest.h>

#include <string>

namespace mmm::model {
namespace {

std::string little_endian(std::uint64_t number, int size)
{
    std::string bytes;
    for (int i = 0; i < size; ++i) {
        bytes += static_cast<char>(number >> (8 * i));
    }
    return bytes;
}

/// An event with its header of 19 bytes.
std::string event(int type, std::uint32_t server, const std::string& body, int flags = 0)
{
    return little_endian(0, 4) + little_endian(static_cast<std::uint64_t>(type), 1) +
           little_endian(server, 4) + little_endian(19 + body.size(), 4) + little_endian(0, 4) +
           little_endian(static_cast<std::uint64_t>(flags), 2) + body;
}

std::string gtid(std::uint32_t domain, std::uint32_t server, std::uint64_t sequence)
{
    return event(162, server, little_endian(sequence, 8) + little_endian(domain, 4) + "\x01");
}

const std::string magic = "\xfe\x62\x69\x6e";

std::string log_with_three(int flags = 1)
{
    return magic + event(15, 1, "format", flags) + gtid(0, 1, 7) + event(23, 1, "rows") +
           gtid(0, 1, 8) + event(23, 1, "rows") + gtid(3, 2, 1);
}

/// A log whose last event names its own end, as a server writes it.
std::string log_ending_in(int type, const std::string& body)
{
    auto log = log_with_three(0) + event(type, 1, body);
    return log.replace(log.size() - body.size() - 6, 4, little_endian(log.size(), 4));
}

TEST(ABinaryLog, ShowsACleanShutdownOfItsOwnServerOnly)
{
    for (const std::string checksum : {"", "1234"}) {
        const auto log = log_ending_in(3, checksum);
        EXPECT_TRUE(ends_with_shutdown(log, 1));
        EXPECT_FALSE(ends_with_shutdown(log, 2)) << "a copy of another host";
        EXPECT_FALSE(ends_with_shutdown(log.substr(0, log.size() - 1), 1));
    }
    EXPECT_FALSE(ends_with_shutdown(log_with_three(0), 1)) << "closed by crash recovery";
    EXPECT_FALSE(ends_with_shutdown(log_with_three(0) + event(3, 1, ""), 1)) << "part of a row";
    EXPECT_FALSE(ends_with_shutdown("", 1));
}

TEST(ABinaryLog, NamesTheFileInWhichItGoesOn)
{
    const auto log = log_ending_in(4, little_endian(4, 8) + "binlog.000002" + "1234");
    EXPECT_TRUE(ends_with_rotation(log, "binlog.000002"));
    EXPECT_FALSE(ends_with_rotation(log, "binlog.000003"));
    EXPECT_FALSE(ends_with_shutdown(log, 1));
}

TEST(ABinaryLog, ThatWasNotClosedIsInUse)
{
    EXPECT_TRUE(is_in_use(log_with_three(1)));
    EXPECT_FALSE(is_in_use(log_with_three(0)));
    EXPECT_FALSE(is_in_use(""));
    EXPECT_FALSE(is_in_use(magic));
    EXPECT_FALSE(is_in_use("something else entirely, and long enough for a header"));
}

TEST(ABinaryLog, TellsItsTransactionsFromAPlaceOn)
{
    const auto log = log_with_three();
    EXPECT_EQ(join(*transactions_from(log, 0), ","), "0-1-7,0-1-8,3-2-1");
    const auto second = log.find(gtid(0, 1, 8));
    EXPECT_EQ(join(*transactions_from(log, second), ","), "0-1-8,3-2-1");
    EXPECT_TRUE(transactions_from(log, log.size())->empty());
}

TEST(ABinaryLog, TellsWhereItsServerWroteByItself)
{
    using Offsets = std::vector<std::uint64_t>;
    const std::uint32_t closed = 4294967292; // of server 3
    const auto flush = gtid(closed, 3, 1);
    const auto log = magic + event(15, 3, "format") + gtid(0, 3, 7) + event(2, 3, "as the writer") +
                     flush + event(2, 3, "flush tables") + gtid(closed, 4, 1);
    EXPECT_EQ(*transactions_of(log, {3, ""}), Offsets{log.find(flush)});
    EXPECT_EQ(*transactions_of(log, {5, ""}), Offsets{});
    const auto mysql = magic + event(15, 3, "format") + event(33, 9, "the writer's") +
                       event(33, 3, "own") + event(42, 3, "own, with a tag");
    EXPECT_EQ(transactions_of(mysql, {3, ""})->size(), 2U);
    EXPECT_FALSE(transactions_of(
        std::string_view(
            "\xfd"
            "bin"),
        {3, ""}))
        << "MySQL's encrypted ones";
    EXPECT_FALSE(
        transactions_of(magic + event(15, 3, "format") + event(164, 3, "scheme"), {3, ""}));
}

TEST(ABinaryLog, TellsWhereAnotherServerWroteWhoseUuidIsKnown)
{
    const auto by = [](char uuid_byte) {
        return event(33, 9, "\x01" + std::string(16, uuid_byte) + little_endian(5, 8));
    };
    const auto log = magic + event(15, 3, "format") + by('\x11') + by('\x22');
    const model::ServerIdentity second{0, "22222222-2222-2222-2222-222222222222"};
    EXPECT_EQ(*transactions_of(log, second), std::vector<std::uint64_t>{log.find(by('\x22'))});
    EXPECT_TRUE(transactions_of(log, {0, "33333333-3333-3333-3333-333333333333"})->empty());
}

TEST(ALargeBinaryLog, IsCopiedFromWhatTheWriterLacksOrFromItsLastMegabytes)
{
    auto log = magic + event(15, 1, "format", 1);
    const auto first = log.size();
    for (std::uint64_t number = 1; number <= 10; ++number) {
        log += gtid(0, 1, number) + event(23, 1, std::string(1U << 20U, 'x'));
    }
    const auto part = [&](const char* theirs) {
        return needless_part(log, *Transactions::parse(theirs));
    };
    EXPECT_EQ(part("0-1-10"), (LogGap{first, log.find(gtid(0, 1, 7))}));
    EXPECT_EQ(part("0-1-2"), (LogGap{first, log.find(gtid(0, 1, 3))}));
    EXPECT_FALSE(part(""));
    EXPECT_FALSE(gap_in(log));

    const auto gap = *part("0-1-10");
    auto filler = filler_of(gap);
    filler.resize(gap.end - gap.begin);
    log.replace(gap.begin, filler.size(), filler);
    EXPECT_EQ(gap_in(log), gap);
    EXPECT_EQ(join(*transactions_from(log, 0), ","), "0-1-7,0-1-8,0-1-9,0-1-10");
}

TEST(ABinaryLog, SaysThatItIsEncrypted)
{
    const auto encrypted = magic + event(15, 1, "format", 1) + event(164, 1, "scheme") + "\x8f\x11";
    EXPECT_TRUE(is_encrypted(encrypted));
    EXPECT_FALSE(is_encrypted(log_with_three()));
    for (std::size_t length = 0; length < magic.size() + 19 + 6 + 19; ++length) {
        EXPECT_FALSE(is_encrypted(encrypted.substr(0, length))) << length;
    }
}

TEST(ABinaryLog, EndsWhereItIsTorn)
{
    const auto log = log_with_three();
    for (std::size_t length = 0; length < log.size(); ++length) {
        EXPECT_LE(transactions_from(log.substr(0, length), 0).value_or({}).size(), 2U) << length;
    }
    const auto with_zeros = log + std::string(5000, '\0'); // as a power cut leaves them
    EXPECT_EQ(transactions_from(with_zeros, 0)->size(), 3U);
}

/// With end_log_pos in each header, as servers write it.
std::string with_positions(std::string log)
{
    for (std::size_t at = magic.size(); at < log.size();) {
        const auto end = at + head_of_event(std::string_view(log).substr(at))->size;
        log.replace(at + 13, 4, little_endian(end, 4));
        at = end;
    }
    return log;
}

TEST(ABinaryLog, ThatIsDamagedInItsMiddleIsAnError)
{
    const auto second = log_with_three().find(gtid(0, 1, 8));
    for (const std::uint64_t size : {3U, 4000U}) {
        auto log = with_positions(log_with_three());
        log.replace(second + 9, 4, little_endian(size, 4));
        const auto gtids = transactions_from(log, 0);
        ASSERT_FALSE(gtids) << size;
        EXPECT_EQ(gtids.error().message, cat("the event at position ", second, " is damaged"));
        EXPECT_FALSE(last_transaction(log));
        EXPECT_FALSE(transactions_of(log, {1, ""}));
    }
}

const std::string uuid_bytes = "\x11\x11\x11\x11\x22\x22\x33\x33\x44\x44\x55\x55\x55\x55\x55\xaf";
const std::string uuid = "11111111-2222-3333-4444-5555555555af";

/// A transaction of MySQL, with the type of its last event.
std::string mysql_transaction(std::uint64_t number, int last = 16)
{
    return event(33, 1, "\x01" + uuid_bytes + little_endian(number, 8)) + event(30, 1, "rows") +
           event(last, 1, "end");
}

/// BEGIN and COMMIT.
std::string empty_mysql_transaction(std::uint64_t number)
{
    return event(33, 1, "\x01" + uuid_bytes + little_endian(number, 8)) + event(2, 1, "BEGIN") +
           event(2, 1, "COMMIT");
}

std::string mysql_log(const std::string& transactions)
{
    return magic + event(15, 1, "format", 1) + event(35, 1, "previous") + transactions;
}

Transactions up_to(int last)
{
    return *Transactions::parse(uuid + ":1-" + std::to_string(last));
}

TEST(ALogOfMysql, TellsItsTransactions)
{
    const auto log = mysql_log(mysql_transaction(7) + mysql_transaction(8));
    EXPECT_TRUE(is_of_mysql(log));
    EXPECT_FALSE(is_of_mysql(log_with_three()));
    EXPECT_FALSE(is_of_mysql(magic));
    EXPECT_EQ(join(*transactions_from(log, 0), ","), uuid + ":7," + uuid + ":8");
}

TEST(ALogOfMysql, IsCutWhereTheWriterLacksTheRest)
{
    const auto log = mysql_log(mysql_transaction(7) + mysql_transaction(8) + mysql_transaction(9));
    EXPECT_EQ(end_to_roll_back(log, up_to(7)), log.find(mysql_transaction(8)));
    EXPECT_EQ(end_to_roll_back(log, up_to(6)), log.find(mysql_transaction(7)));
    EXPECT_EQ(end_to_roll_back(log, up_to(9)), std::nullopt);
}

TEST(ALogOfMysql, IsCutBeforeWhatTheWriterLacksThoughItHasWhatComesBehind)
{
    const auto log = mysql_log(mysql_transaction(7) + mysql_transaction(8) + mysql_transaction(9));
    const auto theirs = *Transactions::parse(uuid + ":1-7:9");
    EXPECT_EQ(end_to_roll_back(log, theirs), log.find(mysql_transaction(8)));

    constexpr int definition = 2;
    const auto kept =
        mysql_log(mysql_transaction(7, definition) + mysql_transaction(8) + mysql_transaction(9));
    EXPECT_EQ(end_to_roll_back(kept, up_to(8)), kept.find(mysql_transaction(9)));
    EXPECT_EQ(
        end_to_roll_back(kept, *Transactions::parse(uuid + ":8")), kept.find(mysql_transaction(9)));
}

TEST(ALogOfMysql, IsCutBehindAFlushThatASlaveWroteByItself)
{
    const auto flush = event(33, 3, "\x01" + std::string(16, '\x33') + little_endian(1, 8)) +
                       event(2, 3, "FLUSH TABLES");
    const auto log = mysql_log(mysql_transaction(7) + flush + mysql_transaction(8));
    EXPECT_EQ(end_to_roll_back(log, up_to(7)), log.find(mysql_transaction(8)));
}

TEST(ALogOfMysql, IsCutBehindItsOwnMaintenanceButNotBehindItsOwnDefinition)
{
    const auto log_with = [](const std::string& statement, std::uint64_t variables_size = 9) {
        const auto query = little_endian(0, 8) + little_endian(3, 3) +
                           little_endian(variables_size, 2) + "variables" + "app" + '\0' +
                           statement + "\x9a\x01\x02\x03";
        return mysql_log(
            event(33, 1, "\x01" + uuid_bytes + little_endian(8, 8)) + event(2, 1, query) +
            mysql_transaction(9));
    };
    for (const auto* statement : {"FLUSH TABLES", "analyze table t"}) {
        const auto log = log_with(statement);
        EXPECT_EQ(end_to_roll_back(log, up_to(7)), log.find(mysql_transaction(9))) << statement;
    }
    EXPECT_EQ(end_to_roll_back(log_with("DROP TABLE t"), up_to(7)), std::nullopt);
    EXPECT_EQ(end_to_roll_back(log_with("FLUSH TABLES", 60000), up_to(7)), std::nullopt);
}

TEST(ALogOfMysql, IsCutBeforeAnEmptyTransactionToo)
{
    const auto log =
        mysql_log(mysql_transaction(7) + empty_mysql_transaction(8) + mysql_transaction(9));
    EXPECT_EQ(end_to_roll_back(log, up_to(7)), log.find(empty_mysql_transaction(8)));
    EXPECT_EQ(end_to_roll_back(log, up_to(6)), log.find(mysql_transaction(7)));
}

TEST(ALogOfMysql, IsCutBeforeATransactionThatIsTorn)
{
    const auto second = mysql_transaction(8);
    const auto log = mysql_log(mysql_transaction(7) + second);
    const auto begin = log.find(second);
    for (std::size_t torn = 1; torn < second.size() - 50; ++torn) {
        EXPECT_EQ(end_to_roll_back(log.substr(0, log.size() - torn), up_to(7)), begin) << torn;
    }
}

/// The event of tagged_gtid as MySQL 8.4.2 logged it, and its commit.
std::string tagged_transaction()
{
    using namespace std::string_literals;
    return event(
               42,
               1,
               "\x02\x6e\x00\x00\x00\x02\x06\xb1\x02\x78\xea\x06\x31\x02\x22\xc9\x03\x8d\x02\xda"
               "\x04\xf1\x03\x00\x00\x00\x02\x04\x04\x06\x08\x73\x68\x6f\x70\x08\x08\x0a\x0c\x0c"
               "\x7f\x27\x10\xe2\xd3\xc5\x63\x06\x10\x21\x04\x12\x93\xd0\x09\x20\xae\xb5\x7e"s) +
           event(16, 1, "end");
}

const std::string tagged_gtid = "03ac3c75-038c-11f2-a36d-02fc00000001:shop:1";

TEST(ALogOfMysql, NamesTransactionsWithATag)
{
    const auto log = mysql_log(mysql_transaction(7) + tagged_transaction());
    EXPECT_EQ(last_transaction(log)->to_text(), tagged_gtid);
    EXPECT_EQ(
        join(*transactions_from(log + mysql_transaction(8), 0), ","),
        cat(uuid, ":7,", tagged_gtid, ",", uuid, ":8"));
    EXPECT_EQ(end_to_roll_back(log, up_to(7)), log.find(tagged_transaction()));
}

TEST(ALogOfMysql, HasNoLastTransactionWhenItsGtidIsUnreadable)
{
    EXPECT_FALSE(last_transaction(mysql_log(mysql_transaction(7) + event(42, 1, "short"))));
    EXPECT_TRUE(last_transaction(mysql_log(""))->empty());
}

TEST(ALogOfMysql, IsLeftAloneWhereRecoveryWouldNotRollBack)
{
    constexpr int definition = 2;
    constexpr int compressed = 40;
    for (const int last : {definition, compressed}) {
        const auto log = mysql_log(mysql_transaction(8, last) + mysql_transaction(9));
        EXPECT_EQ(end_to_roll_back(log, up_to(7)), std::nullopt) << last;
        EXPECT_EQ(end_to_roll_back(log, up_to(8)), log.find(mysql_transaction(9))) << last;
    }
    const auto unreadable = event(42, 1, "short") + event(16, 1, "end");
    EXPECT_EQ(
        end_to_roll_back(mysql_log(mysql_transaction(8) + unreadable), up_to(7)), std::nullopt);
    EXPECT_EQ(end_to_roll_back(log_with_three(), {}), std::nullopt) << "MariaDB does it itself";
}

TEST(TheGtidsBeforeALog, AreReadOnMariadb)
{
    const auto entry = [](std::uint32_t domain, std::uint32_t server, std::uint64_t sequence) {
        return little_endian(domain, 4) + little_endian(server, 4) + little_endian(sequence, 8);
    };
    const auto list = little_endian(3, 4) + entry(0, 2, 9) + entry(0, 1, 7) + entry(3, 2, 1);
    const auto before = logged_before(event(163, 1, list));
    ASSERT_TRUE(before) << before.error().message;
    EXPECT_EQ(before->to_text(), "0-2-9,3-2-1");
    EXPECT_FALSE(logged_before(event(163, 1, list.substr(0, list.size() - 1))));
}

TEST(TheGtidsBeforeALog, AreReadOnMysql)
{
    // The end of an interval is the first number behind it.
    const auto set = little_endian(1, 8) + std::string(16, '\x11') + little_endian(2, 8) +
                     little_endian(1, 8) + little_endian(6, 8) + little_endian(8, 8) +
                     little_endian(10, 8);
    const auto before = logged_before(event(35, 1, set));
    ASSERT_TRUE(before) << before.error().message;
    EXPECT_EQ(before->to_text(), "11111111-1111-1111-1111-111111111111:1-5:8-9");
    EXPECT_FALSE(logged_before(event(35, 1, set.substr(0, set.size() - 1))));
}

TEST(TheGtidsBeforeALog, AreNotGuessed)
{
    const auto encrypted = logged_before(event(164, 1, ""));
    const auto without_gtids = logged_before(event(2, 1, "BEGIN"));
    ASSERT_FALSE(encrypted || without_gtids);
    EXPECT_EQ(encrypted.error().code, Errc::unsupported);
    EXPECT_EQ(without_gtids.error().code, Errc::unsupported);
}

} // namespace
} // namespace mmm::model
