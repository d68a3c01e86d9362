// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Statements by which an administrator changes one server alone, whatever its role. Pure.
#pragma once

#include "lib/model/server/privileges.h"

#include <string>
#include <string_view>

namespace mmm::model {

/// The statements, a line each, so that they stay out of the binary log and get past
/// super_read_only. A writer stays open, and a closed server stays closed.
std::string on_this_server_only(const ServerSeries& series, std::string_view statements);

/// MySQL has the plugin "clone" from 8.0.17 on, and never loads it by itself.
bool offers_clone(std::string_view version);

/// Loads that plugin until the server ends. The option file loads it from then on.
std::string load_clone_statements(const ServerSeries& series);

/// What to do about a server that has not loaded that plugin, in one line.
std::string advice_to_load_clone();

} // namespace mmm::model
