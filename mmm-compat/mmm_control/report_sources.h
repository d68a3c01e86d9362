// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Gathers what a bug report is made of. Changes nothing.
#pragma once

#include "lib/tools/model/report/redaction.h"
#include "mmm-compat/mmm_control/commands.h"

#include <string>
#include <vector>

namespace mmm::control {

struct ReportPart {
    std::string name;         ///< of its file
    Result<std::string> text; ///< with its secrets still in it
};

struct ReportMaterial {
    std::vector<ReportPart> parts;
    model::Secrets secrets;
};

/// A part that cannot be had is there with the reason: a report is wanted most when the cluster is
/// down. After a signal the rest is left out.
ReportMaterial
gather_report(const CommandLine& line, ControlCluster& cluster, const Limits& limits);

} // namespace mmm::control
