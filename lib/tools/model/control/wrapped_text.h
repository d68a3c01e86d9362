// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Breaks long lines so that they fit a terminal. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace mmm::model {

/// Breaks each line of `text` at blanks into lines of at most `width` characters. Each added line
/// begins with `indent` blanks; the first line keeps its own beginning. A word that is too long
/// stays whole, so that a GTID set or a path can be copied. Width 0 leaves the text as it is. No
/// newline is added at the end.
std::string wrap_text(std::string_view text, std::size_t width, std::size_t indent);

} // namespace mmm::model
