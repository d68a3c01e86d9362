// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/encoded_field.h"
#include "lib/base/foreign_text.h"
#include "lib/base/json.h"

#include <gtest/gtest.h>

namespace mmm {
namespace {

TEST(AForeignText, ReachesPacemakerAsAsciiAndComesBackWhole)
{
    EXPECT_EQ(encode_for_pacemaker("Größe & <b>"), "Gr%C3%B6%C3%9Fe & <b>");
    for (const auto* text :
         {"订单 \"ä\" 😀", "'app'@'%'", "100%ä", "%AB%C3", "%25C3%25B6", "%0A%3B"}) {
        EXPECT_EQ(decode_from_pacemaker(encode_for_pacemaker(text)), text);
    }
}

TEST(AForeignText, InAFieldIsUnderstoodByOlderAndNewerVersions)
{
    const std::string name = "订单;ä=%C3%B6\n\x7f\xff";
    const auto of_older = encode_field(name);
    const auto of_newer = encode_for_pacemaker(of_older);
    EXPECT_EQ(decode_field(of_newer), name);
    EXPECT_EQ(decode_field(decode_from_pacemaker(of_newer)), name);
    EXPECT_EQ(decode_field(decode_from_pacemaker(of_older)), name);
}

TEST(AForeignText, SteersNoTerminal)
{
    EXPECT_EQ(printable("订单 Größe <&>"), "订单 Größe <&>");
    EXPECT_EQ(printable("a\033[2J\r\nb\xc2\x9b!\xe2\x80\xa8."), "a [2J  b ! .");
    EXPECT_EQ(printable("\x9b \xc0\x9b \xed\xa0\x80 \xe8\xae"), "? ?? ??? ??");
    EXPECT_EQ(printable_lines("a\n\tb\r"), "a\n\tb ");
}

TEST(AForeignText, IsCutBetweenCharacters)
{
    EXPECT_EQ(whole_characters("订单", 5), "订");
    EXPECT_EQ(whole_characters("订单", 6), "订单");
    EXPECT_EQ(whole_characters("订单", 2), "");
}

TEST(AForeignText, MakesValidJson)
{
    EXPECT_EQ(json_text("ä\n\xc2\x9b\xe8"), "\"ä\\u000a\\u009b?\"");
}

} // namespace
} // namespace mmm
