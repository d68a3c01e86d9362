// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The settings with which a replica applies transactions as fast as the writer commits them. The
// writer shares each sync of its disk among many clients, so a replica must share it among as many
// workers. Pure.
#pragma once

#include "lib/model/server/advice.h"
#include "lib/model/server/server_version.h"
#include "lib/model/server/waiting_settings.h"

#include <string>
#include <vector>

namespace mmm::model {

struct ApplierSetting {
    std::string name;
    std::string value;
    bool is_loose = false; ///< a later version has no such option

    bool operator==(const ApplierSetting&) const = default;
};

/// The number of workers comes first. Empty where parallel workers have a known fault.
std::vector<ApplierSetting> applier_settings(const ServerSeries& series, bool uses_gtid);

/// Leaves out what the site's option files set. A site that has chosen the number of workers has
/// tuned its replication, and gets none of the settings.
std::vector<ApplierSetting>
without_those_of_site(std::vector<ApplierSetting> settings, const ServerOptions& of_site);

/// The options of `mysqld --print-defaults` that do not come from the option file `own`.
ServerOptions options_of_site(std::string_view defaults, std::string_view own);

/// Why a replica applies too slowly, as far as is known, and what to do. `variables` are
/// those of the running replica.
Advice advise_slow_applier(
    const ServerFacts& replica,
    const ServerOptions& variables,
    const std::vector<std::string>& tables_without_key);

} // namespace mmm::model
