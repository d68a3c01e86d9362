// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The status view as "mmm_control status" prints it. Pure.
#pragma once

#include "lib/tools/model/monitoring/status_view.h"

#include <cstddef>
#include <string>

namespace mmm::model {

struct StatusStyle {
    std::size_t width = 100; ///< only a single word that is longer makes a line longer
    bool colour = false;     ///< with a terminal's escape sequences
};

/// The verdict, the table, the facts and the warnings, without a line break at the end. Columns
/// that do not fit the width are listed below each host's row.
std::string status_text(const StatusView& view, const StatusStyle& style = {});

/// The one line and the exit status of a plugin for Nagios or Icinga.
std::pair<std::string, int> check_result(const Assessment& judged);

} // namespace mmm::model
