// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// "plan lose", and the ways of a drill that a sound cluster does not take.
#include "lib/base/text.h"
#include "mmm-compat/mmm_control/commands.h"
#include "mmm-compat/mmm_control/rehearsal.h"
#include "tests/unit/mmm_control/a_fake_cluster.h"
#include "tests/unit/mmm_control/some_fake_servers.h"
#include "tests/unit/tools/model/forecast/a_loss_situation.h"

#include <gmock/gmock.h>

namespace mmm::control {

namespace {

using testing::HasSubstr;
using testing::StartsWith;

struct ProbeState {
    std::vector<model::ProbeWrite> writes;
    std::size_t missing = 0; ///< so many of the first are not among the rows
    bool has_table = false;
};

class AFakeProbe : public WriteProbe {
public:
    explicit AFakeProbe(ProbeState& state)
        : state_(state)
    {
    }

    [[nodiscard]] std::string way() const override { return "192.168.0.70:3306"; }

    [[nodiscard]] std::string table() const override { return "app.mmm_drill"; }

    Result<> start() override
    {
        state_.has_table = true;
        return {};
    }

    std::uint64_t failed_requests() override { return 2; }

    std::vector<model::ProbeWrite> acknowledged() override
    {
        auto& writes = state_.writes;
        writes.push_back({writes.size(), std::ssize(writes) * 20});
        return writes;
    }

    Result<std::vector<std::uint64_t>> read_rows() override
    {
        std::vector<std::uint64_t> rows;
        for (auto row = state_.missing; row < state_.writes.size(); ++row) {
            rows.push_back(row);
        }
        return rows;
    }

    Result<> remove() override
    {
        state_.has_table = false;
        return {};
    }

private:
    ProbeState& state_;
};

class ARehearsal : public testing::Test, public Rehearsal {
protected:
    model::LossSituation
    observe(const model::ClusterView&, const model::MmmView&, Deadline) override
    {
        return at.now();
    }

    Result<model::Schedule> schedule(const model::LossQuestion& question, Deadline) override
    {
        const std::string writer = contains(question.failing, "M1") ? "M2" : "M1";
        return at.scheduled(question.failing, question.quorate ? writer : "");
    }

    Result<std::string> node_name(Deadline) override { return std::string("M1"); }

    Result<std::unique_ptr<WriteProbe>>
    prepare_probe(const std::string&, const model::LossSituation&, const model::DrillPlan&) override
    {
        return std::unique_ptr<WriteProbe>(std::make_unique<AFakeProbe>(probe));
    }

    bool confirm(const std::string&) override
    {
        on_question();
        return true;
    }

    Result<> kill_server(const model::LossSituation&, Deadline) override
    {
        on_kill();
        return {};
    }

    Result<> fence(const std::string&, Deadline) override
    {
        return Error{Errc::internal, "unasked"};
    }

    Reply type(std::string_view line)
    {
        Limits limits;
        limits.move = std::chrono::milliseconds(500);
        return run_command(
            parse_command_line(split(line)),
            {.cluster = cluster, .servers = servers, .rehearsal = this},
            limits);
    }

    model::ALossSituation at;
    AFakeCluster cluster;
    SomeFakeServers servers;
    ProbeState probe;
    std::function<void()> on_question = [] {};
    std::function<void()> on_kill = [] {};
};

TEST_F(ARehearsal, TakesOnlyItsOwnWords)
{
    for (const auto* line :
         {"plan lose M1 M1",
          "plan lose M1 M2 slave1",
          "plan lose --kill",
          "drill M1",
          "drill --kill --fence",
          "drill --account"}) {
        EXPECT_FALSE(parse_command_line({line}).command) << line;
    }
    EXPECT_EQ(type("plan lose M3").output, "ERROR: Unknown host name 'M3'!");
}

TEST_F(ARehearsal, TellsAForecastAndIsStrictOnABadOne)
{
    const auto good = type("plan lose M1");
    EXPECT_EQ(
        good.output,
        "If M1 died now, M2 would take over.\n"
        "  votes: 2 left, 2 needed\n"
        "  Pacemaker: fences M1, promotes M2\n"
        "  data check: would verify that the new writer has all committed transactions\n"
        "  could be lost: nothing\n"
        "  without writes: about 8 s (6600 ms until Corosync notices, 1000 ms for the promotion), "
        "and the time that fencing takes\n");
    EXPECT_EQ(strict_status(good), 0);

    const auto bad = type("plan lose M1 --json M2");
    EXPECT_THAT(
        bad.output, StartsWith(R"({"forecasts": [{"lost": ["M1", "M2"], "outcome": "stops")"));
    EXPECT_EQ(strict_status(bad), 1);
}

TEST_F(ARehearsal, JudgesTheClusterAgainAfterTheAnswer)
{
    on_question = [this] { at.stopped("slave1"); };

    EXPECT_THAT(
        type("drill").output,
        StartsWith("ERROR: The drill was not started, and nothing was changed: the forecast"));
    EXPECT_TRUE(probe.writes.empty());
}

TEST_F(ARehearsal, CountsLostWritesAndGoesNoFurther)
{
    on_kill = [this] {
        cluster.now.writer_on("M2");
        probe.missing = 3;
    };

    const auto reply = type("drill --kill --yes");

    EXPECT_THAT(reply.output, StartsWith("ERROR: The drill of "));
    EXPECT_THAT(
        reply.output,
        HasSubstr(
            "\n  kill, M1 -> M2: 20 ms without writes, 3 writes lost\n  failed requests of a "
            "client that connects for each: 2\n  the writer was not "
            "moved back. Next: mmm_control move_role writer M1\n"));
    EXPECT_TRUE(cluster.calls.empty());
    EXPECT_FALSE(probe.has_table);
}

TEST_F(ARehearsal, DoesNotWaitForAQuarantinedHost)
{
    on_kill = [this] {
        cluster.now.writer_on("M2").says("M1", "AWAITING_RECOVERY");
        cluster.now.node("M1").attributes["mmm-reason-mysql"] =
            "M1 has transactions that the writer M2 lacks: 0-1-9";
        cluster.now.node("M1").attributes["mmm-why-mysql"] = "quarantine";
    };

    const auto reply = type("drill --kill --yes --json");

    EXPECT_THAT(reply.output, HasSubstr("M1 is not ONLINE again. Next: mmm_control why M1"));
    EXPECT_LT(cluster.pauses, 100);
    EXPECT_EQ(strict_status(reply), 1);
}

} // namespace

} // namespace mmm::control
