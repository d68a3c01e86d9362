// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the value of an option comparable with that of a server's variable. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

/// As a server shows a value: "1G" in bytes, a switch as a number, "2.000000" as 2.
std::string shown_value(std::string_view value);

} // namespace mmm::model
