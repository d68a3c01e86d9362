// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <gtest/gtest.h>

namespace mmm::model {
namespace {

TEST(TheStateOfATransfer, IsReadAsItWasWritten)
{
    const TransferState state{
        .transfer = "1797-12",
        .phase = TransferPhase::failed,
        .from = "M2",
        .since = 1797571800,
        .copied = 5,
        .expected = 10,
        .rate = 2,
        .address = "192.168.0.67",
        .port = 40123,
        .fingerprint = "ab12",
        .message = "50 % = \"half\"; then <nothing>\nmore"};
    const auto text = state.to_text();
    EXPECT_EQ(text.find_first_of("\"<>\n"), std::string::npos) << text;
    const auto read = TransferState::parse(text);
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, state);
    EXPECT_FALSE(TransferState::parse(""));
    EXPECT_FALSE(TransferState::parse("transfer=1;phase=sleeping"));
}

TEST(TheStateOfATransfer, TellsHowFarItIs)
{
    TransferState state{
        .transfer = "1",
        .phase = TransferPhase::copying,
        .from = "M2",
        .copied = 5ULL << 30U,
        .expected = 10ULL << 30U,
        .rate = 100ULL << 20U};
    EXPECT_EQ(describe(state), "gets the data of M2: 50 % of 10.0 GiB, 100.0 MiB/s, 51 s left");
    state.copied = 1ULL << 20U;
    EXPECT_EQ(describe(state), "gets the data of M2: 0 % of 10.0 GiB, 100.0 MiB/s");
    state.copied = 11ULL << 30U;
    EXPECT_EQ(describe(state), "gets the data of M2: 99 % of 10.0 GiB, 100.0 MiB/s, 0 s left");
    state.expected = 0;
    state.message = "waits for a long statement";
    EXPECT_EQ(describe(state), "gets the data of M2: 11.0 GiB (waits for a long statement)");
}

TEST(ASize, HasAUnitThatSuitsIt)
{
    EXPECT_EQ(size_text(0), "0.0 KiB");
    EXPECT_EQ(size_text(1536), "1.5 KiB");
    EXPECT_EQ(size_text(1023ULL << 20U), "1023.0 MiB");
    EXPECT_EQ(size_text(1ULL << 40U), "1.0 TiB");
}

TEST(ADuration, HasAUnitThatSuitsIt)
{
    EXPECT_EQ(duration_text(119), "119 s");
    EXPECT_EQ(duration_text(150), "3 min");
    EXPECT_EQ(duration_text(12000), "3 h 20 min");
}

TEST(WhatAHostSaysBeforeATransfer, IsReadAsItWasWritten)
{
    const TransferLook look{
        .transfer = "1797-12",
        .series = "mariadb-10.11",
        .way = "mariadb-backup",
        .way_reason = "the server goes on; so do its clients",
        .holds_server = true,
        .data = 1,
        .present = 2,
        .free = 3};
    const auto read = TransferLook::parse(look.to_text());
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, look);
    EXPECT_FALSE(TransferLook::parse("series=mariadb-10.11"));
}

} // namespace
} // namespace mmm::model
