// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/writer/cut_off_writer.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(AWriterThatHearsNobody, ResetsNoClientBeforeItHasLostQuorum)
{
    EXPECT_EQ(judge_new_clients(Contact::stalled, false), NewClients::keep_waiting);
    EXPECT_EQ(judge_new_clients(Contact::no_quorum, false), NewClients::reset);
    EXPECT_EQ(judge_new_clients(Contact::present, false), NewClients::serve) << "by a third vote";
}

TEST(AWriterThatHearsAnotherHost, ServesWhateverCorosyncDoes)
{
    EXPECT_EQ(judge_new_clients(Contact::stalled, true), NewClients::serve);
    EXPECT_EQ(judge_new_clients(Contact::no_quorum, true), NewClients::serve);
}

TEST(TheWriterOfAPair, MindsACutOnlyIfItsCommitsWait)
{
    EXPECT_TRUE(minds_a_cut(1, true));
    EXPECT_FALSE(minds_a_cut(1, false));
    EXPECT_TRUE(minds_a_cut(2, false));
    EXPECT_FALSE(minds_a_cut(0, true));
}

} // namespace
} // namespace mmm::model
