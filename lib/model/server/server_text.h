// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Removes values from a server's text before the text leaves the host. Statements and error
// messages quote passwords and row values. All functions cut the text where the first value may
// begin, because a value can contain what looks like its own end. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

/// "UPDATE app.t SET n = ...": the statement up to its first literal, on one line.
std::string statement_without_values(std::string_view statement);

/// The statement's first word in lower case, behind comments and opening parentheses.
std::string first_keyword(std::string_view statement);

/// Returns an error message up to the first quoted text that is not a name. The table, GTID and
/// binlog position are kept.
std::string error_without_values(int number, std::string_view message);

/// Returns a message of the server's log up to where it begins to show a row or a statement. Other
/// quoted text stays, such as the path of a file.
std::string message_without_rows(std::string_view message);

/// Returns a server's error log for strangers. Each message ends at its first row, statement or
/// quoted text that is not a name. Of the lines without time and level only those that tell of a
/// start or a crash stay: the others continue a statement, or dump a record.
std::string log_without_values(std::string_view log);

} // namespace mmm::model
