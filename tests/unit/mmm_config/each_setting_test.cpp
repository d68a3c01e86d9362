// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// No change of cluster.conf passes in silence: it is carried out, or the operator learns the steps.
#include "lib/base/text.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/setup/host_plan.h"
#include "tests/unit/mmm_config/a_description.h"
#include "tests/unit/mmm_config/fake_host.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::HasSubstr;

class AChangedSetting : public testing::Test, public ConfigCluster {
public:
    Result<std::string> read_cib() override { return cib; }

    Result<model::ClusterStatus> read_status() override { return status; }

    Result<> wait_until_settled() override { return {}; }

    Result<> change_cib(std::string_view /*original*/, std::string_view changed) override
    {
        cib = changed;
        return {};
    }

protected:
    void SetUp() override
    {
        auto hosts = three_hosts();
        hosts.slaves.push_back({"slave2", "192.168.0.68"});
        text = cat("fence_by_lease no\n", description_text(hosts, {"a", "r", "c"}));
        status.quorate = true;
        host.files = {
            {corosync_path, "totem {\n cluster_name: mmm\n}\n"},
            {"/lib/systemd/system/mysql.service", ""},
            {"/etc/my.cnf.d", ""},
            {"/etc/my.cnf.d/zz-mmm.cnf", settings_text({model::ServerFamily::mysql, 8, 0}, {})},
            {"/etc/default/sbd", "SBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=5\n"},
            {"/etc/mysql/mmm-ha/ca.pem", ""},
            {"/etc/mysql/mmm-ha/server.pem", "# for 192.168.0.65 M1\n"},
            {"/var/lib/mmm-ha/account-addresses", "192.168.0.65\n"},
            {passwords_path({}), "[mmm_agent]\npassword=a\n[mmm_replication]\npassword=r\n"}};
        host.answers = {
            {"totem.",
             std::string(
                 "runtime.config.totem.token (u32) = 750\nruntime.config.totem.consensus "
                 "(u32) = 2750\n")}};
        const auto wanted = wanted_by(text);
        for (const auto& each : wanted.config.hosts) {
            add_node(each.name(), each.text("ip"));
        }
        ASSERT_EQ(apply_with("").exit_status, exit_done);
        ASSERT_EQ(diff_with("").exit_status, exit_done);
    }

    void add_node(const std::string& name, const std::string& address)
    {
        status.nodes.emplace_back().name = name;
        host.files[corosync_path] +=
            cat("node {\n ring0_addr: ", address, "\n name: ", name, "\n}\n");
    }

    /// A setting at the top may stand only once.
    [[nodiscard]] Wanted wanted_with(const std::string& lines) const
    {
        auto kept = split(text, "\n");
        std::erase_if(kept, [&](const std::string& line) {
            const auto name = line.substr(0, line.find(' ') + 1);
            return name.size() > 1 && !name.starts_with('<') && lines.starts_with(name);
        });
        return wanted_by(cat(join(kept, "\n"), "\n"), cat(lines, "\n"));
    }

    Outcome diff_with(const std::string& lines)
    {
        const auto wanted = wanted_with(lines);
        EXPECT_THAT(wanted.errors, testing::IsEmpty());
        return show_difference(wanted, host, *this, true);
    }

    Outcome apply_with(const std::string& lines)
    {
        return apply(wanted_with(lines), {{}, true, true}, host, *this, preflight, {});
    }

    /// Without `steps` the change must be carried out.
    void expect_answer(const std::string& lines, const std::string& steps)
    {
        SCOPED_TRACE(lines);
        const auto before = cib;
        EXPECT_EQ(diff_with(lines).exit_status, exit_different);
        EXPECT_THAT(diff_with(lines).text, HasSubstr(steps));
        const auto applied = apply_with(lines);
        EXPECT_THAT(join(applied.messages, "\n"), HasSubstr(steps));
        EXPECT_EQ(applied.exit_status, steps.empty() ? exit_done : exit_failed);
        EXPECT_EQ(cib != before, steps.empty());
        cib = before;
    }

    std::string cib =
        R"(<cib><configuration><crm_config><cluster_property_set id="p"><nvpair id="w" name="have-watchdog" value="true"/>)"
        "</cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration></"
        "cib>";
    std::string text;
    model::ClusterStatus status;
    FakeHost host;
    FakePreflight preflight;
};

struct SettingChange {
    std::string value;
    std::string steps = {};
    std::string section = "default";
};

/// A number, a path or a choice that is not listed here must be carried out.
SettingChange change_of(const model::MmmDirective& row, const std::string& name)
{
    const std::map<std::string, SettingChange> special{
        {"active_master_role",
         {"main\n<role main>\nhosts M1, M2\nips 192.168.0.90\nmode exclusive\n</role>"}},
        {"sync_relay_log", {"on", "mmm_config host"}},
        {"skip_name_resolve", {"off", "mmm_config host"}},
        {"tls_secret", {"another-secret-of-20-letters", "mmm_config host"}},
        {"monitoring_password", {"other", "mmm_config host"}},
        {"tls_names", {"db.example.com", "mmm_config host"}},
        {"account_addresses", {"192.168.1.65", "mmm_config host"}},
        {"cluster_name", {"other", "cluster_name mmm"}},
        {"quorum_device", {"arbiter=192.168.0.60", "then mmm_config cluster"}},
        {"voter", {"arbiter=192.168.0.60", "pcs cluster node add arbiter"}},
        {"drain_timeout", {"2s"}},
        {"acknowledgement_timeout", {"700"}},
        {"events", {"false"}},
        {"bystanders", {"slave1"}},
        {"tls_cert", {"/srv/certificate\ntls_key /srv/key"}},
        {"tls_key", {"/srv/key\ntls_cert /srv/certificate"}},
        {"source", {"192.168.1.70"}},
        {"gtid_mode", {"off", "mmm_config leave"}},
        {"watchdog", {"/dev/watchdog1", "--no-watchdog-validation"}},
        {"watchdog_timeout", {"20\nwatchdog /dev/watchdog", "pcs stonith sbd enable"}},
        {"monitor->ping_ips", {"192.168.0.1"}},
        {"monitor->mode", {"wait"}},
        {"host->ip",
         {"192.168.0.80",
          "pcs cluster node add M2 addr=192.168.0.80 --no-watchdog-validation",
          "M2"}},
        {"host->mode",
         {"master\n</host>\n<role writer>\nhosts M1, M2, slave1\n</role>\n<host M1>",
          "",
          "slave1"}},
        {"host->mysql_port", {"3307", "pcs resource disable"}},
        {"host->mysql_datadir", {"/srv/data", "pcs resource disable"}},
        {"host->agent_user", {"other", "mmm_config host"}},
        {"host->agent_password", {"other", "mmm_config host"}},
        {"host->replication_user", {"other", "mmm_config host"}},
        {"host->replication_password", {"other", "mmm_config host"}},
        {"role->mode", {"exclusive\nips 192.168.0.71", "rename or delete it", "reader"}},
        {"role->hosts", {"M2, slave1", "", "reader"}},
        {"role->ips", {"192.168.0.90", "", "writer"}},
        {"role->prefer", {"M2", "", "writer"}}};
    if (special.contains(name)) {
        return special.at(name);
    }
    if (row.type == model::MmmType::choice) {
        return {split(row.choices).back()};
    }
    return {row.type == model::MmmType::number ? "7" : "/srv/other"};
}

TEST_F(AChangedSetting, IsCarriedOutOrRefusedWithTheSteps)
{
    // The first three mean nothing to a cluster, and the next two are for hosts that join later.
    // The last is carried out by Pacemaker's tools (votes_and_balancers_test.cpp).
    const auto without_effect =
        split("this monitor->ip host->peer cluster_password first_server_id fence_by_lease");
    for (const auto& row : model::mmm_directives()) {
        const auto name = model::mmm_entry_name(row.section, "", row.name);
        if (!row.taken_over || contains(without_effect, name)) {
            continue;
        }
        const auto change = change_of(row, name);
        auto lines = cat(row.name, " ", change.value);
        if (const auto word = model::mmm_entry_name(row.section, "", ""); !word.empty()) {
            lines =
                cat("<",
                    word,
                    word == "monitor" ? "" : cat(" ", change.section),
                    ">\n",
                    lines,
                    "\n</",
                    word,
                    ">");
        }
        expect_answer(lines, change.steps);
    }
}

TEST_F(AChangedSetting, NeedsNothingOfCorosyncOnANetworkOfItsOwn)
{
    host.files[corosync_path] = "node {\n name: M2\n ring0_addr: 10.0.0.66\n}\n";
    EXPECT_EQ(diff_with("").exit_status, exit_done);
    expect_answer("<host M2>\nip 192.168.0.80\n</host>", "");
}

TEST_F(AChangedSetting, OfAVoterNeedsAChangeOfTheNodes)
{
    add_node("arbiter", "192.168.0.60");
    ASSERT_EQ(apply_with("voter arbiter=192.168.0.60").exit_status, exit_done);
    expect_answer(
        "voter arbiter=192.168.0.61",
        "pcs cluster node add arbiter addr=192.168.0.61 --no-watchdog-validation");
    expect_answer("", "pcs cluster node remove arbiter");
}

TEST_F(AChangedSetting, NamesWhatStays)
{
    EXPECT_THAT(diff_with("first_server_id 101").text, HasSubstr("stays: server_id 1;"));
    ASSERT_EQ(apply_with("watchdog /dev/watchdog").exit_status, exit_done);
    host.files[corosync_path] += "net {\n host: 192.168.0.60\n}\n";
    EXPECT_THAT(diff_with("").text, HasSubstr("stays: fencing by watchdog"));
    EXPECT_THAT(diff_with("").text, HasSubstr("stays: the quorum device"));
    EXPECT_EQ(diff_with("").exit_status, exit_done);
}

TEST_F(AChangedSetting, IsTheOnlyReasonToSetThePasswordOfHaclusterAgain)
{
    host.files["/etc/shadow"] =
        "root:*:1:\nhacluster:$5$salt$k77jZpax.ME0ujLjJ0a2DHGlhsc1OclchyIopyZj2C6:1:\n";
    EXPECT_TRUE(has_cluster_password(wanted_by(text).config, host));
    EXPECT_FALSE(has_cluster_password(wanted_with("cluster_password d").config, host));
}

} // namespace
} // namespace mmm::config_tool
