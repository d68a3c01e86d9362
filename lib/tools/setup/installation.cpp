// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/installation.h"

#include "lib/base/cat.h"

namespace mmm::config_tool {

Result<Installation> find_installation(ThisHost& host)
{
    const std::vector<Installation> known{
        {"mariadb", "mariadb", {"/etc/mysql/mariadb.conf.d", "/etc/my.cnf.d"}},
        {"mysql", "mysql", {"/etc/mysql/mysql.conf.d", "/etc/mysql/conf.d", "/etc/my.cnf.d"}},
        {"mysqld", "mysql", {"/etc/my.cnf.d"}}};
    for (const auto& each : known) {
        if (host.exists(cat("/etc/systemd/system/", each.unit, ".service")) ||
            host.exists(cat("/lib/systemd/system/", each.unit, ".service"))) {
            return each;
        }
    }
    return Error{
        Errc::bad_on_this_host,
        "there is no systemd unit of a database server on this host; install mariadb-server, or "
        "MySQL's server"};
}

Result<std::string> find_settings_path(ThisHost& host, const Installation& installation)
{
    for (const auto& folder : installation.folders) {
        if (host.exists(folder)) {
            // Behind what the distributions put there, whose values would count otherwise.
            return cat(folder, "/zz-mmm.cnf");
        }
    }
    return Error{
        Errc::bad_on_this_host,
        cat("there is no directory for the server's settings: none of ",
            join(installation.folders, ", "),
            " exists")};
}

} // namespace mmm::config_tool
