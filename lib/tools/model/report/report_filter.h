// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reduces each kind of configuration to the values that are known to be harmless, for a bug report.
// It remembers the other values, so that they can be removed from logs too. Pure.
#pragma once

#include "lib/model/server/server_options.h"
#include "lib/tools/model/mmm_files/mmm_directives.h"
#include "lib/tools/model/report/redaction.h"

#include <string>
#include <string_view>

namespace mmm::model {

class ReportFilter {
public:
    /// The result is still a CIB that crm_simulate reads.
    std::string cib(std::string_view xml);
    std::string corosync_file(std::string_view text);
    std::string description(MmmAssignments lines);
    std::string server_options(const ServerOptions& options);

    /// For a file that stays out of the report: an option file, or a key.
    void learn(std::string_view text);

    /// What without_secrets() must remove from all parts of the report.
    [[nodiscard]] Secrets secrets() const;

private:
    /// Returns the value, or removed_secret.
    std::string filtered(std::string_view name, std::string_view value, bool is_harmless);
    void filter_attribute(
        std::string& tag, std::string_view attribute, std::string_view name, bool is_harmless);

    Secrets certain_;   ///< their names say that they are secrets
    Secrets withheld_;  ///< values that are not known to be harmless, and their words
    Secrets published_; ///< words that the report shows anyway, like the names of hosts
};

/// Pacemaker logs each change of the CIB, also of values that the CIB no longer has.
std::string log_without_cib_values(std::string_view log);

} // namespace mmm::model
