// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Settings by which a server leaves changes out of what it replicates or logs. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

/// "NAME=VALUE" of a filter, named as in my.cnf, that leaves out data of applications. Empty for a
/// filter that is not set, or that ignores only the server's own schemas: sites keep accounts apart
/// in that way.
std::string filter_of_data(std::string_view name, std::string_view value);

/// The same for slave_skip_errors, slave_exec_mode and replicate_events_marked_for_skip, by which
/// an applier can leave out rows without an error.
std::string skipping_of_rows(std::string_view name, std::string_view value);

} // namespace mmm::model
