// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/writer_record.h"
#include "lib/tools/setup/leave_plan.h"
#include "mmm-compat/mmm_config/leave.h"
#include "mmm-compat/mmm_config/wait_for_writes.h"
#include "tests/unit/mmm_config/fake_host.h"
#include "tests/unit/model/cluster/a_cluster.h"

#include <gmock/gmock.h>

namespace mmm::config_tool {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Leaving : public testing::Test, public model::ACluster {
protected:
    [[nodiscard]] LeavePlan plan() const { return *plan_leave(view); }

    void record_term(std::uint64_t number, const std::string& writer)
    {
        model::WriterRecord record;
        record.move = number;
        record.writer = writer;
        view.configuration.permanent_attributes[writer]["mmm-writer-mysql"] = record.to_text();
    }

    void order_stop()
    {
        view.configuration.resources.front().meta.insert(
            {{"mmm-leave", "M1"}, {"target-role", "Stopped"}});
    }
};

TEST_F(Leaving, RemovesOnlyTheAddressesOfTheDatabase)
{
    define("web", "", "ocf:mmm:vip", {{"ip", "192.168.0.99"}});
    view.configuration.locations.push_back(
        {.id = "served",
         .resource = "reader-clone",
         .node = "",
         .attributes = {"mmm-state-mysql"}});
    EXPECT_THAT(
        plan().resources, ElementsAre("mysql", "mysql-clone", "reader", "reader-clone", "writer"));
    EXPECT_THAT(plan().obstacles, IsEmpty());
}

TEST_F(Leaving, NeedsAWriterAndAllHostsUnderPacemaker)
{
    database_stopped("M1").managed(false).node("slave1").online = false;
    EXPECT_THAT(
        plan().obstacles,
        ElementsAre(
            HasSubstr("slave1 is offline"),
            HasSubstr("no host is the writer"),
            HasSubstr("does not manage")));
}

TEST_F(Leaving, WaitsForTheLastServerToStop)
{
    order_stop();
    database_stopped("M1").database_stopped("M2");
    EXPECT_EQ(plan().stage, LeaveStage::stopping);
    database_stopped("slave1");
    EXPECT_EQ(plan().stage, LeaveStage::stopped);
}

TEST_F(Leaving, OpensOnlyTheLastWriterOnRecord)
{
    order_stop();
    EXPECT_THAT(plan().obstacles, Contains(HasSubstr("not the last writer")));
    record_term(1, "M1");
    EXPECT_THAT(plan().obstacles, IsEmpty());
    record_term(2, "M2");
    EXPECT_THAT(plan().obstacles, Contains(HasSubstr("not the last writer")));
}

TEST_F(Leaving, ChangesNoConstraintOfAnotherResource)
{
    const std::string cib =
        R"(<cib><configuration><resources/><constraints><rsc_order id="in-turn"><resource_set id="s">)"
        R"(<resource_ref id="writer"/><resource_ref id="web"/></resource_set></rsc_order></constraints></configuration></cib>)";
    EXPECT_FALSE(without_resources(cib, {"writer"}));
    EXPECT_THAT(*without_resources(cib, {"reader"}), HasSubstr("in-turn"));
    EXPECT_THAT(*without_resources(cib, {"writer", "web"}), Not(HasSubstr("in-turn")));
}

TEST(AWaitForWrites, LastsUntilACommitCanSucceed)
{
    model::ACluster now;
    FakePreflight servers;
    EXPECT_FALSE(check_writes(now.view, servers));
    servers.server.read_only = false;
    servers.server.semi_sync.source_active = true;
    EXPECT_FALSE(check_writes(now.view, servers));
    servers.server.semi_sync.replicas = 1;
    EXPECT_TRUE(check_writes(now.view, servers));
    now.instance("writer").nodes.clear();
    EXPECT_FALSE(check_writes(now.view, servers));
}

} // namespace
} // namespace mmm::config_tool
