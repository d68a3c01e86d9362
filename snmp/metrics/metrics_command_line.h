// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The options of mmm_metrics. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/http/http_server.h"

#include <chrono>
#include <string>
#include <vector>

namespace mmm::monitoring {

struct MetricsCommand {
    enum class Kind { print, write_file, listen, table };

    Kind kind = Kind::print;
    std::string resource;
    std::string file;
    http::Endpoint endpoint;
    std::chrono::seconds max_age{5};
    std::string text; ///< help or version: to be printed, and nothing else done
};

/// Without the program's name. Errors: bad_parameter.
Result<MetricsCommand>
parse_metrics_command(const std::vector<std::string>& arguments, const std::string& version = {});

} // namespace mmm::monitoring
