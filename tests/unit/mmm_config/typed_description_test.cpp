// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// cluster.conf as people type it.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/adapters/mmm_config_file.h"
#include "mmm-compat/mmm_config/apply.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::HasSubstr;

constexpr const char* least_description = R"(
active_master_role writer
<host M1>
    ip 192.168.0.65
    mode master
</host>
<host slave1>
    ip 192.168.0.67
    mode slave
</host>
<role writer>
    hosts M1
    ips 192.168.0.70
    mode exclusive
</role>
)";

/// The parameters of all resources, or what is wrong.
std::string outcome_of_text(const std::string& text, const std::string& file = "/etc/cluster.conf")
{
    config::MmmFileContents read;
    config::parse_mmm_config(text, file, [](auto, const auto&, auto, auto&) {}, read);
    LoadedFiles files;
    files.config = model::mmm_config_of(read.assignments);
    files.errors = read.errors;
    add_new(
        files.errors,
        model::mmm_refusals(read.assignments, files.config, model::mmm_description, file).errors);
    add_new(files.errors, model::mmm_faults(files.config));
    const auto wanted = plan_of(std::move(files));
    std::string parameters = " ";
    for (const auto& resource : wanted.description.resources) {
        for (const auto& [name, value] : resource.parameters) {
            parameters += cat(name, "=", value, " ");
        }
    }
    return wanted.errors.empty() ? parameters : cat("refused: ", join(wanted.errors, "; "));
}

TEST(ATypedLine, MeansWhatItSays)
{
    for (const auto& [lines, parameter] : std::vector<std::pair<std::string, std::string>>{
             {"durability = Available # for now", "durability=available"},
             {"DURABILITY=\"available\"", "durability=available"},
             {"drain_timeout 5s", "drain_timeout=5000"},
             {"drain_timeout 5 ms", "drain_timeout=5"},
             {"drain_timeout 0", "drain_timeout=0"},
             {"max_failover_time 2min", "max_failover_time=120"},
             {"bystanders slave1", "bystanders=slave1"},
             {"additional_parameters --a=b --c", "additional_parameters=--a=b --c"},
             {"<check mysql> # slow disks\ntimeout 5000ms\n</check>", "check_timeout=5"}}) {
        EXPECT_THAT(outcome_of_text(least_description + lines), HasSubstr(" " + parameter + " "))
            << lines;
    }
}

TEST(AWrongLine, IsRefusedWithItsFileAndLine)
{
    for (const auto& [lines, cause] : std::vector<std::pair<std::string, std::string>>{
             {"drain_timeout 30s", "from 0 to 10000"},
             {"drain_timeout 5", "write 5s or 5ms"},
             {"max_failover_time 30000", "write 30000s or 30000ms"},
             {"disk_timeout 1500ms", "whole seconds"},
             {"lease 9 days", "is not a number"},
             {"max_kill_retries 0", "from 1 to 3600"},
             {"bystanders M1", "is a master"},
             {"tls_key /key", "both tls_cert and tls_key"},
             {"lease 5\nmax_silence 10", "too short"}}) {
        EXPECT_THAT(
            outcome_of_text(lines + least_description),
            testing::AllOf(HasSubstr(cause), HasSubstr("'/etc/cluster.conf' on line 1")));
    }
    EXPECT_THAT(
        outcome_of_text(cat("rebuild auto\nrebuild manual", least_description)),
        HasSubstr("contradicts line 1"));
}

TEST(AMissingLine, IsRefused)
{
    for (const auto* line : {"ip 192.168.0.67", "mode slave", "mode exclusive", "hosts M1"}) {
        std::string text = least_description;
        text.erase(text.find(line), std::string_view(line).size());
        EXPECT_THAT(outcome_of_text(text), HasSubstr("is missing")) << line;
    }
}

TEST(AFileOfMmm, KeepsMmmsGrammar)
{
    EXPECT_THAT(
        outcome_of_text(cat("max_kill_retries = 5", least_description), "/etc/mmm_common.conf"),
        HasSubstr("which MMM reads as part of the value"));
}

TEST(ATypedAddress, MayHaveAPrefixOrAPort)
{
    const auto outcome_with = [](const std::vector<std::pair<std::string, std::string>>& changes) {
        std::string text = least_description;
        for (const auto& [before, after] : changes) {
            text.replace(text.find(before), before.size(), after);
        }
        return outcome_of_text(text);
    };
    EXPECT_THAT(outcome_with({{".70", ".80/24"}}), HasSubstr(" ip=192.168.0.80 "));
    EXPECT_THAT(
        outcome_with({{"192.168.0.65", "[fd00::41]:3306"}}),
        HasSubstr(" host_map=M1:fd00::41;slave1:192.168.0.67 "));
    EXPECT_THAT(
        outcome_with({{".65", ".65:3307"}, {".67", ".67:3307"}}),
        HasSubstr(" replication_port=3307 "));
}

TEST(ARepeatedSectionOrList, IsRefusedWithBothLines)
{
    EXPECT_THAT(
        outcome_of_text(cat(least_description, "<host slave1>\nip 192.168.0.68\n</host>\n")),
        testing::AllOf(HasSubstr("already begins on line 7"), HasSubstr("line 16")));
    EXPECT_THAT(
        outcome_of_text(
            cat(least_description, "<role r>\nips 192.168.0.71\nips 192.168.0.72\n</role>\n")),
        testing::AllOf(
            HasSubstr("contradicts line 17; put all items on one line"), HasSubstr("line 18")));
}

TEST(TooManyHosts, AreRefusedAtTheFirstOneBeyondTheLimit)
{
    std::string text = least_description;
    for (int i = 0; i < 5000; ++i) {
        text += cat("<host s", i, ">\n</host>\n");
    }
    EXPECT_THAT(
        outcome_of_text(text), testing::AllOf(HasSubstr("at most 32 hosts"), HasSubstr("line 76")));
}

} // namespace
} // namespace mmm::config_tool
