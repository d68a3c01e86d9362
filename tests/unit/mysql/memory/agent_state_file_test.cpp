// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/agent_state_file.h"

#include <gtest/gtest.h>

namespace mmm::mysql {
namespace {

AgentState a_state()
{
    AgentState state;
    state.role.writer = "db1";
    state.role.told_promotion = "db1 1763719200001";
    state.role.followed = "db1";
    state.role.followed_address = "10.0.0.1";
    state.role.quarantine = "db2 has transactions that the writer db1 lacks: 0-2-7; they are kept";
    state.role.why_not_following = "could not connect to 10.0.0.1:3306: refused";
    state.host.state = model::HostState::awaiting_recovery;
    state.host.since = 1763719200;
    state.ping = CachedPing{true, 5000001};
    state.neighbours = CachedNeighbours{model::Elsewhere::unknown, 5000002};
    state.order = CachedOrder{"17:1.2", {model::AdminOrder::Kind::online, 1763719000}, 5000003};
    state.reach = CachedReach{"refused", 5000004};
    state.missed = {"db1 db3", 5000005};
    state.versions = {1, "db3", 5120009, 5000009};
    state.wanted = {{"mmm-state-mysql", "ONLINE"}, {"score", ""}};
    state.published = {{"mmm-state-mysql", "AWAITING_RECOVERY"}};
    state.published_at = 1763719201;
    state.report_check = {"12 13", 5000006, 5000007};
    state.noticed_at_ms = 1763719200002;
    state.told_events = "app.purge";
    state.untold_move = UntoldMove{"a record", {"one; two", "three"}, {"four"}, 1763719200003};
    state.compared_configuration = "17:1.1";
    state.role.closed_since_ms = 5000008;
    state.role.is_closing = true;
    state.role.bystander = "its replication is delayed by 3600 s";
    state.role.has_told_bound = true;
    state.role.has_emptied_relay_log = true;
    state.writer_watch = {
        "0-1-7",
        true,
        "0-1-9",
        "/data/binlog.000002",
        "%01%FE",
        "2 10.0.0.2",
        5000010,
        "db1 db2",
        {{"db2", "2"}},
        true,
        true,
        true};
    state.doubts = {{"hold", "held=all"}, {"variables", "gap=a%20filter;8,0"}};
    state.overdue = {{"tries", 5000011}};
    state.due = {{"variables", 5000012}};
    state.log_fault = "sql_log_bin is off";
    state.refuses_logins = true;
    state.ring_tried_at_ms = 5000013;
    state.writer_sought_at_ms = 5000014;
    state.alone.settled_commits = 14;
    state.quarantine_compared_at_ms = 5000015;
    state.login_renewed_at_ms = 5000016;
    return state;
}

TEST(TheStateOfAnAgent, IsReadAsItWasWritten)
{
    const auto state = a_state();
    EXPECT_TRUE(parse_agent_state("mysql", print_agent_state(state)) == state);
}

} // namespace
} // namespace mmm::mysql
