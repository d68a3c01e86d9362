// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Handles what editors add to a text file when they save it. Pure.
#pragma once

#include "lib/base/result.h"

#include <string>
#include <string_view>

namespace mmm {

/// Returns the text without a byte-order mark, each line ended by a line feed.
/// Errors: malformed_input for UTF-16, which editors and shells on Windows write.
Result<std::string> plain_text(std::string_view saved);

/// Returns the name ("a no-break space") of the first character that only looks like a blank, a
/// comma or a quote. Empty if there is none. Such characters come from web pages and word
/// processors.
std::string_view find_look_alike(std::string_view text);

} // namespace mmm
