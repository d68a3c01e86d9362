// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The file in which mmm_mond leaves its report for mmm_health. Everybody on the host may read it.
#pragma once

#include "lib/base/result.h"
#include "lib/model/host/health.h"

#include <string>

namespace mmm::mysql {

/// Makes the report's folder, and opens the way to it for all users.
Result<> make_health_folder();

Result<> write_health_report(const std::string& resource, const model::HealthReport& report);

/// Errors: there is no report, or none that can be read.
Result<model::HealthReport> read_health_report(const std::string& resource);

} // namespace mmm::mysql
