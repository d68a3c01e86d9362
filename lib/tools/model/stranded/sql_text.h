// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Names and strings as SQL that people can read. Pure.
#pragma once

#include "lib/model/server/sql_name.h"

#include <string>
#include <string_view>

namespace mmm::model {

/// True for UTF-8 that means the same in every sql_mode, and that cannot steer a terminal.
bool is_readable_text(std::string_view bytes);

/// A literal with just these bytes, for a session with SET NAMES utf8mb4. `charset` is empty for
/// binary data. Text that has to be hexadecimal is repeated in a comment.
std::string string_literal(std::string_view bytes, const std::string& charset);

} // namespace mmm::model
