// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A server's text, before the text leaves the server's host. Statements and error messages quote
// passwords and the values of rows. Both functions cut at the first place where a value may begin,
// because a value can imitate its own end. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

/// "UPDATE app.t SET n = ...": the statement up to its first literal, on one line.
std::string statement_without_values(std::string_view statement);

/// An error message up to the first quoted text that is no name. Table, GTID and binlog position
/// stay.
std::string error_without_values(int number, std::string_view message);

} // namespace mmm::model
