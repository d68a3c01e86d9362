// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Settings by which a server leaves changes out of what it replicates or logs. Pure.
#pragma once

#include <string>
#include <string_view>

namespace mmm::model {

/// Returns "NAME=VALUE", named as in my.cnf, for a filter that leaves out application data. Empty
/// if the filter is not set, or ignores only system schemas: sites do that to keep their accounts
/// separate.
std::string filter_of_data(std::string_view name, std::string_view value);

/// The same for slave_skip_errors, slave_exec_mode and replicate_events_marked_for_skip, by which
/// an applier can leave out rows without an error.
std::string skipping_of_rows(std::string_view name, std::string_view value);

/// The statement with which init_slave begins while ServerFacts::skips_missing_rows is true. It
/// does nothing, but lets every host tell that state from a site's own slave_exec_mode=IDEMPOTENT.
constexpr std::string_view refill_mark = "DO 'mmm-ha refills MEMORY tables'";

} // namespace mmm::model
