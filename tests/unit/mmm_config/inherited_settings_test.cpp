// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/inherited_settings.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

TEST(ANewHost, GetsWhatTheSiteHasSetButNothingOfOneHost)
{
    Inheritance from{
        .variables = {
            {"group_concat_max_len", "1000000"},
            {"report_host", "M1"},
            {"server_id", "11"},
            {"sort_buffer_size", "4096"},
            {"ft_stopword_file", "/etc/words"}}};
    for (const auto& [name, value] : from.variables) {
        from.defaults[name] = "1";
        from.origins[name] = "file";
    }
    from.origins.erase("sort_buffer_size");
    from.exists = [](const std::string&) { return false; };

    const auto settings = tuning_of_writer(from);

    EXPECT_THAT(settings.lines, ElementsAre("loose_group_concat_max_len=\"1000000\""));
    EXPECT_THAT(settings.without_file, ElementsAre("ft_stopword_file"));
}

TEST(TheWritersOptions, ArePassedOnIfNoVariableShowsThem)
{
    const auto options = model::list_options(
        {},
        {"--early-plugin-load=keyring_file.so",
         "--keyring_file_data=/var/lib/keys/ring",
         "--skip-symbolic-links",
         "--skip-slow-query-log",
         "--file_key_management_filekey=/secret",
         "--datadir=/data",
         "--tmpdir=/a:/b",
         "--file_key_management_filename=/etc/keys",
         "--vault_login=secret"});
    const model::ServerOptions variables{
        {"keyring_file_data", ""},
        {"slow_query_log", "OFF"},
        {"tmpdir", ""},
        {"file_key_management_filename", ""}};

    const auto found = options_to_pass_on(options, variables, {"tmpdir"});

    EXPECT_THAT(
        found.lines,
        ElementsAre("loose_early_plugin_load=\"keyring_file.so\"", "loose_skip_symbolic_links"));
    EXPECT_THAT(
        found.paths,
        ElementsAre("keyring_file_data /var/lib/keys/", "file_key_management_filename /etc/keys"));
}

TEST(TheCaches, AreScaledOnlyIfTheyDoNotFit)
{
    const model::ServerOptions variables{{"innodb_buffer_pool_size", "68719476736"}};
    EXPECT_THAT(caches_that_fit(variables, memory_in("MemTotal: 134217728 kB\n")), IsEmpty());
    EXPECT_THAT(caches_that_fit(variables, memory_in("")), IsEmpty());
    EXPECT_THAT(
        caches_that_fit(variables, memory_in("MemTotal: 8388608 kB\n")),
        ElementsAre(Pair("innodb_buffer_pool_size", "5905580032")));
}

} // namespace
} // namespace mmm::config_tool
