// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/cluster_authority.h"
#include "lib/tools/adapters/tls/authority.h"
#include "lib/tools/setup/server_certificate.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* long_secret = "secret-t-of-20-letters";

class Certificates : public testing::Test {
protected:
    Result<CertificatePlan> plan_with(const std::string& secret)
    {
        const auto text = description_text(three_hosts(), {"a", "r", "c", secret});
        return plan_certificates(wanted_by(text).config, server_, host_);
    }

    void carry_out(const CertificatePlan& plan)
    {
        for (const auto& step : plan.steps) {
            host_.files[step.path] = step.text;
        }
    }

    ServerWithTls& server() { return server_; }

    std::string file(const std::string& path) { return host_.files[path]; }

private:
    FakeHost host_;
    ServerWithTls server_{
        "M2", *model::parse_series("mariadb-10.11"), {{"have_ssl", "DISABLED"}}, {}};
};

TEST_F(Certificates, AreMadeOnceByTheAuthorityOfTheSecret)
{
    const auto plan = plan_with(long_secret);
    ASSERT_TRUE(plan && plan->is_ours);
    carry_out(*plan);

    const auto name = tls::Authority::of_secret(long_secret)->name();
    EXPECT_EQ(
        tls::find_authority(file(db::certificate_path)).value_or(tls::FoundAuthority()).name, name);
    EXPECT_THAT(file(db::trusted_authorities), AllOf(HasSubstr(name), Not(HasSubstr("PRIVATE"))));
    EXPECT_THAT(plan->warnings, IsEmpty());
    EXPECT_THAT(plan_with(long_secret)->steps, IsEmpty());
}

TEST_F(Certificates, OfAnEarlierSecretStayTrusted)
{
    carry_out(*plan_with(long_secret));
    const auto before = file(db::trusted_authorities);

    const auto plan = plan_with("another-secret-of-20-letters");
    carry_out(*plan);

    EXPECT_TRUE(plan->is_new);
    EXPECT_THAT(file(db::trusted_authorities), AllOf(testing::StartsWith(before), Not(before)));
}

TEST_F(Certificates, EncryptWithoutASecretButNotWithAWeakOne)
{
    const auto plan = plan_with("");
    carry_out(*plan);

    EXPECT_TRUE(plan->is_ours);
    EXPECT_THAT(plan->warnings, ElementsAre(HasSubstr("has no tls_secret")));
    EXPECT_THAT(plan_with("")->steps, IsEmpty());
    EXPECT_FALSE(plan_with("123456"));
}

TEST_F(Certificates, OfTheSiteStay)
{
    server().options_of_site = {{"ssl_cert", "/etc/mysql/cert.pem"}};
    EXPECT_FALSE(plan_with(long_secret)->is_ours);

    server().options_of_site = {};
    server().variables["ssl_cert"] = "set-on-the-command-line.pem";
    EXPECT_FALSE(plan_with(long_secret)->is_ours);
}

TEST_F(Certificates, AreNotForAServerWithoutTls)
{
    server().options_of_site = {{"skip_ssl", "ON"}};
    EXPECT_THAT(plan_with(long_secret)->warnings, ElementsAre(HasSubstr("turns TLS off")));

    server().options_of_site = {};
    server().series = *model::parse_series("mysql-5.7");
    EXPECT_THAT(plan_with(long_secret)->warnings, ElementsAre(HasSubstr("is not encrypted")));
    EXPECT_THAT(plan_with(long_secret)->steps, IsEmpty());
}

TEST(AQuorumDevice, KeepsNoSecret)
{
    auto cluster = three_hosts();
    cluster.slaves.clear();
    cluster.quorum_device = NamedHost{"arbiter", "192.168.0.60"};
    const auto text = description_text(cluster, {"secret-a", "secret-r", "secret-c", long_secret});
    FakeHost host;
    host.host_name = "arbiter";
    host.files = {
        {"/usr/bin/corosync-qnetd", ""},
        {"/etc/mmm-ha/cluster.conf", text},
        {"/etc/mmm-ha/credentials.cnf", "secret-a"},
        {"/etc/mmm-ha/monitor.cnf.old", "secret-m"}};
    host.answers = {{"address show", std::string("2: eth0 inet 192.168.0.60/24 scope global\n")}};

    const auto outcome = prepare_third_vote(
        wanted_by(text).config, {.yes = true}, host, [](const std::string&) { return true; });

    EXPECT_EQ(outcome.exit_status, exit_done);
    EXPECT_THAT(host.input_of("<host M1>"), AllOf(HasSubstr("arbiter"), Not(HasSubstr("secret-"))));
    EXPECT_THAT(
        host.commands(),
        testing::IsSupersetOf(
            {"rm -f /etc/mmm-ha/credentials.cnf", "rm -f /etc/mmm-ha/monitor.cnf.old"}));
}

} // namespace
} // namespace mmm::config_tool
