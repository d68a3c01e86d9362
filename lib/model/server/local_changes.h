// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Statements with which an administrator changes a single server, whatever its role. Pure.
#pragma once

#include "lib/model/server/privileges.h"

#include <string>
#include <string_view>

namespace mmm::model {

/// Keeps a session's further statements out of the general and the slow log. MariaDB logs passwords
/// there as they are; MySQL does so with log_raw.
constexpr std::string_view query_logs_off = "SET sql_log_off = 1 /*M! , slow_query_log = 0 */";
constexpr std::string_view query_logs_as_usual =
    "SET sql_log_off = DEFAULT /*M! , slow_query_log = DEFAULT */";

/// Wraps the statements, one per line, so that they stay out of the binary log and run despite
/// super_read_only. A writer stays writable, and a read-only server stays read-only.
std::string on_this_server_only(const ServerSeries& series, std::string_view statements);

/// MySQL has the plugin "clone" from 8.0.17 on, and never loads it by itself.
bool offers_clone(std::string_view version);

/// Returns statements that load the clone plugin until the server stops. After that the option file
/// loads it.
std::string load_clone_statements(const ServerSeries& series);

/// Returns one line of advice for a server that has not loaded the clone plugin.
std::string advice_to_load_clone();

} // namespace mmm::model
