// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The plan of all hosts together, made of their reports. Pure.
#pragma once

#include "mmm-compat/mmm_config/host_reports.h"

#include <map>
#include <string>
#include <vector>

namespace mmm::config_tool {

struct WholePlan {
    bool has_database = false; ///< the cluster has it already
    bool is_take_over = false;
    std::string primary = {};
    std::string text = {};
    std::string summary = {}; ///< the part of `text` that an operator must read
    std::vector<std::string> obstacles = {};
    std::vector<std::string> before_apply = {}; ///< may stay while the hosts are prepared
    std::vector<std::string> warnings = {};
    /// By the name of a new host: the writer whose configuration it gets.
    std::map<std::string, std::string> models = {};
};

/// `reports` has an entry for each host.
WholePlan plan_all(const model::MmmConfig& config, const Reports& reports);

} // namespace mmm::config_tool
