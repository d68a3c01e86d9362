// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How the database server is installed on this host.
#pragma once

#include "lib/model/server/server_version.h"
#include "lib/tools/setup/this_host.h"

#include <string>
#include <vector>

namespace mmm::config_tool {

struct Installation {
    std::string unit; ///< of systemd, without ".service"
    std::string client;
    std::vector<std::string> folders; ///< where its option files may be
};

/// Errors: bad_on_this_host without a unit of a server.
Result<Installation> find_installation(ThisHost& host);

/// Errors: bad_on_this_host when the package mariadb-common has made MySQL's option file a link to
/// MariaDB's, so that the server would start without the site's settings.
Result<> check_family_of_option_file(
    ThisHost& host, const Installation& installation, const std::string& option_file);

/// Where a unit is masked, or replaced by the site's own.
std::string local_unit_file(const std::string& unit);

bool is_masked(ThisHost& host, const std::string& unit);

/// `verb` is "start" or "restart". A masked unit is masked again afterwards.
Result<> start_unit(ThisHost& host, const std::string& verb, const std::string& unit);

/// The units that start a database server by themselves.
std::vector<std::string> enabled_server_units(ThisHost& host);

/// A running server goes on.
Result<> disable_units(ThisHost& host, const std::vector<std::string>& units);

/// The path of zz-mmm.cnf, which need not exist. Errors: bad_on_this_host without a folder for it.
Result<std::string> find_settings_path(ThisHost& host, const Installation& installation);

/// MySQL's package fails to configure while the cluster has its server, so it must not be upgraded
/// behind the operator's back.
std::vector<std::string> warnings_of_upgrades(ThisHost& host, const model::ServerSeries& series);

} // namespace mmm::config_tool
