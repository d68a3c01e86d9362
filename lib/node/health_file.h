// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The file in which mmm_mond writes its report for mmm_health. Every user on the host may read it.
#pragma once

#include "lib/base/result.h"
#include "lib/model/host/health.h"

#include <string>

namespace mmm::mysql {

/// Creates the report's directory, and makes the path to it accessible to all users.
Result<> make_health_folder();

Result<> write_health_report(const std::string& resource, const model::HealthReport& report);

/// Errors: the report is missing or unreadable.
Result<model::HealthReport> read_health_report(const std::string& resource);

} // namespace mmm::mysql
