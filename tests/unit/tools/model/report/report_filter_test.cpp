// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/mmm_directives.h"
#include "lib/tools/model/report/redaction.h"
#include "lib/tools/model/report/report_filter.h"

#include <gmock/gmock.h>

#include <string>

namespace mmm::model {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(AReport, HasOnlyTheKnownValuesOfTheCib)
{
    ReportFilter filter;
    EXPECT_EQ(
        filter.cib(
            R"(<primitive id="m" provider="mmm"><!-- Hidden1 > --><nvpair name="socket" value="/s"/>)"
            R"(<nvpair name="additional_parameters" value="--a=Hidden2"/></primitive>)"
            R"(<primitive id="f" description="Hidden3"><nvpair value="Hidden4&amp;" name="socket"/>)"
            R"(<nvpair name="pin" value="1234"/><nvpair name="ip" value="10.0.0.1"/><nvpair name="delay" value="5s"/>)"
            R"(</primitive><alert path="/hook"><recipient value="Hidden5"/></alert>)"),
        R"(<primitive id="m" provider="mmm"><nvpair name="socket" value="/s"/>)"
        R"(<nvpair name="additional_parameters" value="[removed]"/></primitive>)"
        R"(<primitive id="f" description="[removed]"><nvpair value="[removed]" name="socket"/>)"
        R"(<nvpair name="pin" value="[removed]"/><nvpair name="ip" value="10.0.0.1"/><nvpair name="delay" value="5s"/>)"
        R"(</primitive><alert path="/hook"><recipient value="[removed]"/></alert>)");
    EXPECT_THAT(
        filter.secrets(),
        testing::IsSupersetOf({"Hidden2", "Hidden3", "Hidden4&", "Hidden5", "1234"}));
}

TEST(AReport, HasOnlyTheKnownValuesOfFiles)
{
    ReportFilter filter;
    EXPECT_EQ(
        filter.corosync_file(
            "totem {\n# Hidden1\n token: 750\n key: Hidden2\n cluster_name: shop\n}\n"),
        "totem {\n token: 750\n key: [removed]\n cluster_name: shop\n}\n");
    EXPECT_EQ(
        filter.server_options({{"back_log", "9"}, {"unheard_of", "Hidden3"}}),
        "back_log = 9\nunheard_of = [removed]\n");
    const auto line =
        [](MmmSection section, const std::string& directive, const std::string& value) {
            return MmmAssignment{
                .section = section,
                .section_name = "M1",
                .directive = directive,
                .value = value,
                .file = "",
                .line = 1};
        };
    EXPECT_EQ(
        filter.description(
            {line(MmmSection::host, "", ""),
             line(MmmSection::host, "ssh_user", "root # Hidden4"),
             line(MmmSection::host, "ssh_parameters", "-o Hidden5"),
             line(MmmSection::server, "", ""),
             line(MmmSection::server, "init_connect", "Hidden6")}),
        "<host M1>\n    ssh_user root\n    ssh_parameters [removed]\n</host>\n"
        "<server M1>\n    init_connect [removed]\n</server>\n");
}

TEST(AReport, LosesInItsLogsWhatOtherFilesHold)
{
    ReportFilter filter;
    static_cast<void>(filter.cib(R"(<node uname="slave1"/>)"));
    filter.learn(
        "[backup]\nuser = mmm_agent2\nput = /usr/bin/ssh slave1 upload "
        "--login=me:Hidden1\nHidden2==\nHidden3\n");
    EXPECT_EQ(
        without_secrets(
            "mmm_agent2: /usr/bin/ssh slave1 upload Hidden1 Hidden2== Hidden3 https://chat/Hidden4 "
            "x",
            filter.secrets()),
        "mmm_agent2: /usr/bin/ssh slave1 upload [removed] [removed] [removed] "
        "https://chat/[removed] x");
}

TEST(AReport, LosesInItsLogsTheFormerValuesOfTheCib)
{
    for (
        const auto* line :
        {R"(++ /cib/configuration/resources:  <nvpair id="a" name="code" value="Hidden"/>)",
         R"(+  /cib/configuration/resources/primitive[@id='mmm-a']/nvpair[@id='a-code']:  @value=Hidden)",
         R"(++ <recipient id="a" value="Hidden"/>)",
         R"(++ <primitive id="a" description="Hidden"/>)",
         R"(params:reload <parameters code="Hidden"/>)"}) {
        EXPECT_THAT(
            log_without_cib_values(line), AllOf(HasSubstr("[removed]"), Not(HasSubstr("Hidden"))));
    }
    for (const std::string line :
         {"++ <nvpair id=\"a\" name=\"target-role\" value=\"Stopped\"/>\n",
          "+  /cib/status/node_state[@id='1']/nvpair[@id='status-1-a']:  @value=ONLINE\n"}) {
        EXPECT_EQ(log_without_cib_values(line), line);
    }
}

} // namespace
} // namespace mmm::model
