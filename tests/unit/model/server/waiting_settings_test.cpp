// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/waiting_settings.h"

#include <gmock/gmock.h>

namespace mmm::model {
namespace {

TEST(TheOptionsOfAServer, AreNamedAsItsVariables)
{
    EXPECT_EQ(
        by_name(list_options(
            "mysqld would have been started with the following arguments:\n"
            "--back-log=1 --loose-x=a b --skip_name_resolve --back_log=2 "
            "--plugin-load-add=p --plugin_load_add=q \n")),
        (ServerOptions{
            {"back_log", "2"},
            {"x", "a b"},
            {"skip_name_resolve", "ON"},
            {"plugin_load_add", "p,q"}}));
}

TEST(ASetting, WaitsWhenItHasChangedAndTheServerHasAnotherValue)
{
    const auto waiting = find_waiting_settings(
        {.digests_at_start =
             digests_of({{"read_only", "1"}, {"gone", "1"}, {"pool", "1G"}, {"changed", "1"}}),
         .in_files =
             {{"read_only", "1"},
              {"pool", "2G"},
              {"changed", "2"},
              {"new", "x"},
              {"slow", "0.5"},
              {"flag", "1"}},
         .variables = {
             {"read_only", "OFF"},
             {"pool", "2147483648"},
             {"changed", "1"},
             {"slow", "0.500000"},
             {"flag", "ON"}}});
    EXPECT_THAT(waiting.names, testing::ElementsAre("changed", "gone", "new"));
    for (const auto& each :
         {waiting,
          WaitingSettings(),
          WaitingSettings{.is_unknown = true},
          WaitingSettings{.is_unreadable = true}}) {
        EXPECT_EQ(parse_waiting_settings(to_text(each)), each);
    }
}

TEST(ARemovedSetting, WaitsWhileItsOldValueMayBeInForce)
{
    const auto waiting = find_waiting_settings(
        {.digests_at_start = digests_of({{"reset", "0"}, {"kept", "0"}, {"unread", "0"}}),
         .in_files = {},
         .variables = {{"reset", "ON"}, {"kept", "OFF"}, {"unread", "ON"}},
         .variable_digests_at_start = digests_of({{"reset", "OFF"}, {"kept", "OFF"}})});
    EXPECT_THAT(waiting.names, testing::ElementsAre("kept", "unread"));
}

TEST(AnOptionFile, NamesWhatItIncludes)
{
    const auto found =
        includes_in("# !include /no\n!includedir /etc/d/\n !include  /etc/a b.cnf\r\n");
    EXPECT_THAT(found.files, testing::ElementsAre("/etc/a b.cnf"));
    EXPECT_THAT(found.directories, testing::ElementsAre("/etc/d/"));
}

TEST(AnOption, IsFoundInAnySpellingAndKeepsItsBlanks)
{
    const auto options = list_options(
        "mariadbd would have been started with the following arguments:\n"
        "--loose-init-file=/etc/mysql/site.sql --log_bin=/srv/my logs/bin "
        "--init_connect=SET @a=1 -- why --log-error --relay-log=a --skip-relay_log \n",
        {"--Port=3307"});
    EXPECT_EQ(last_value(options, "init_file"), "/etc/mysql/site.sql");
    EXPECT_EQ(last_value(options, "log_bin"), "/srv/my logs/bin");
    EXPECT_EQ(last_value(options, "init_connect"), "SET @a=1 -- why");
    EXPECT_EQ(last_value(options, "log_error"), "");
    EXPECT_EQ(last_value(options, "relay_log"), std::nullopt);
    EXPECT_EQ(last_value(options, "port"), "3307");
}

TEST(ASetting, DoesNotWaitIfTheServerHasOnlyRoundedIt)
{
    const auto waits = [](const std::string& name,
                          const std::string& wanted,
                          const std::string& running,
                          const std::string& chunk = "0") {
        return !find_waiting_settings(
                    {.digests_at_start = {},
                     .in_files = {{name, wanted}},
                     .variables = {{name, running}, {"innodb_buffer_pool_chunk_size", chunk}}})
                    .empty();
    };
    // MariaDB 10.11 and MySQL 8.0 round to these values.
    EXPECT_FALSE(waits("max_allowed_packet", "100000000", "99999744"));
    EXPECT_FALSE(waits("join_buffer_size", "1000000", "999936"));
    EXPECT_FALSE(waits("binlog_cache_size", "1000000", "999424"));
    EXPECT_FALSE(waits("innodb_buffer_pool_size", "200000000", "199229440"));
    EXPECT_FALSE(waits("innodb_buffer_pool_size", "200M", "268435456", "134217728"));

    EXPECT_TRUE(waits("innodb_buffer_pool_size", "200M", "134217728", "134217728"));
    EXPECT_TRUE(waits("innodb_buffer_pool_size", "257M", "268435456"));
    EXPECT_TRUE(waits("innodb_log_buffer_size", "17M", "16777216"));
    EXPECT_TRUE(waits("thread_pool_size", "130", "128"));
    EXPECT_TRUE(waits("open_files_limit", "65600", "65536"));
}

} // namespace
} // namespace mmm::model
