// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host tells the others of its settings, so that each can see where they drift apart. Pure.
#pragma once

#include "lib/model/server/server_options.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

constexpr const char* description_path = "/etc/mmm-ha/cluster.conf";

/// An operator may need so long to change all hosts, or to take back a SET GLOBAL.
constexpr std::chrono::minutes time_for_a_change{15};

struct ReportedSettings {
    std::string series = {};      ///< each has defaults of its own
    ServerOptions variables = {}; ///< of settings_to_report()
    /// Those variables, and description_path, that have changed within time_for_a_change.
    std::vector<std::string> recent = {};
    std::vector<std::string> in_force = {}; ///< digests_in_force()
    std::string description = {};           ///< digest_of_description(); empty without that file
    std::int64_t applied = 0; ///< the number of the last "mmm_config apply" that reached the host

    [[nodiscard]] std::string to_text() const;
    static ReportedSettings parse(std::string_view text);
    bool operator==(const ReportedSettings&) const = default;
};

/// The variables that change an application's results or limits, but for those `apart`. A statement
/// among them, which may have secrets, is given as a digest.
ServerOptions
settings_to_report(const ServerOptions& variables, const std::vector<std::string>& apart);

/// Comments, blanks and the line "this" make no difference.
std::string digest_of_description(std::string_view text);

} // namespace mmm::model
