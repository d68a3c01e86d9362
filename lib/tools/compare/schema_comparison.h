// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Compares all schemas of the hosts with the reference's: first a schema's definitions, then its
// tables' rows.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/compare/compared_server.h"
#include "lib/tools/model/compare/comparison_report.h"

#include <string>
#include <vector>

namespace mmm::control {

struct ComparedHost {
    ComparedServer server;
    model::HostComparison found;
    bool has_ended = false; ///< an omission says why
};

/// `patterns` are those of model::is_selected(). Only the rows of the tables `in_doubt` are read.
/// Errors: those of the reference's first queries; bad_parameter for a pattern that selects
/// nothing.
Result<> compare_schemas(
    ComparedServer& reference,
    std::vector<ComparedHost>& hosts,
    const std::vector<std::string>& patterns,
    const model::TablesInDoubt& in_doubt,
    const CompareMonitor& monitor);

} // namespace mmm::control
