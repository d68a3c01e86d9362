// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Compares a part of a file with what the code generates. With MMM_WRITE_TABLES=1 it is rewritten.
#pragma once

#include "lib/base/cat.h"
#include "lib/base/surroundings.h"
#include "lib/base/whole_file.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>

#ifndef MMM_SOURCES // a linter reads this header without the options of a test
#define MMM_SOURCES "."
#endif

namespace mmm {

/// The text stands between two marks of a file.
inline void expect_in(
    const std::string& file,
    const std::string& begin,
    const std::string& end,
    const std::string& text)
{
    const auto path = cat(MMM_SOURCES, "/", file);
    auto whole = read_whole_file(path);
    ASSERT_NE(whole.find(begin), std::string::npos) << path;
    const auto from = whole.find(begin) + begin.size();
    const auto size = whole.find(end, from) - from;
    if (environment_value("MMM_WRITE_TABLES") == "1") {
        std::ofstream(path) << whole.replace(from, size, text);
    } else {
        EXPECT_EQ(whole.substr(from, size), text);
    }
}

} // namespace mmm
