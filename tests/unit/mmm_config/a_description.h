// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The description of M1, M2 and slave1, as "mmm_config new" writes it.
#pragma once

#include "lib/tools/adapters/mmm_config_file.h"
#include "mmm-compat/mmm_config/apply.h"
#include "mmm-compat/mmm_config/new_description.h"

#include <string>

namespace mmm::config_tool {

inline NewCluster three_hosts()
{
    return {
        .masters = {{"M1", "192.168.0.65"}, {"M2", "192.168.0.66"}},
        .slaves = {{"slave1", "192.168.0.67"}},
        .writer = "192.168.0.70",
        .readers = {"192.168.0.71", "192.168.0.72"},
        .durability = {}};
}

/// `included` is read like a second file, whose sections may override those of the first.
inline Wanted wanted_by(const std::string& text, const std::string& included = {})
{
    config::MmmFileContents contents;
    for (const auto& each : {text, included}) {
        config::parse_mmm_config(
            each, "cluster.conf", [](auto, const auto&, auto, auto&) {}, contents);
    }
    LoadedFiles files{
        model::mmm_config_of(contents.assignments), contents.errors, contents.warnings, {}};
    for (const auto& fault : model::mmm_faults(files.config)) {
        files.errors.push_back(fault);
    }
    return plan_of(std::move(files));
}

inline Wanted wanted_three()
{
    return wanted_by(description_text(
        three_hosts(), {"secret-a", "secret-r", "secret-c", "secret-t-of-20-letters"}));
}

} // namespace mmm::config_tool
