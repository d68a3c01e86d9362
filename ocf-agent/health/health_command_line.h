// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command line of mmm_health. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/http/http_server.h"
#include "lib/model/host/health.h"

#include <string>
#include <vector>

namespace mmm::health {

struct HealthCommand {
    enum class Kind { ask, listen };

    Kind kind = Kind::ask;
    std::string resource = "mysql";
    model::HealthQuestion question;
    http::Endpoint endpoint;
    std::string text; ///< help or version: to be printed, and nothing else done
};

/// Without the program's name. Errors: bad_parameter.
Result<HealthCommand>
parse_health_command(const std::vector<std::string>& arguments, const std::string& version = {});

} // namespace mmm::health
