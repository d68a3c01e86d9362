// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Values of cluster.conf as people type them. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/model/mmm_files/mmm_directives.h"

#include <string>
#include <string_view>

namespace mmm::model {

struct TypedValue {
    std::string value;     ///< as MMM's grammar has it
    std::string port = {}; ///< that stood behind a host's address
};

/// Leaves out a "=" in front, a comment behind, quotes and the prefixes of addresses, and converts
/// times and capitals. Errors: bad_parameter for a time that is plainly in the wrong unit; the
/// message continues "The value of NAME ".
Result<TypedValue> read_typed_value(const MmmDirective& row, std::string_view text);

/// `line` up to a "#" that follows a blank.
std::string_view without_comment(std::string_view line);

} // namespace mmm::model
